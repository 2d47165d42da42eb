/** Choice providers for the positions and people that a personnel office's case can refer to. */
import { findPlaces } from '#modules/directory/agencies'
import { listCadreFacts, listCadreFiles } from '#modules/intranet/cadres'
import type { ChoiceProvider, CaseDetail } from '#modules/core/cases'
import { holds } from '#contract/roles'
import { type Context, createMatcher, DomainError, type Node } from '#platform'
import { type Answers, isChosen } from '#procedures'
import { dayOf } from '#rules'
import { isActiveOn, listOwnAndKinFileIds, loadSeats, textOf } from './staffing.ts'

export const selectedId = (answers: Answers, key: string): string => [answers[key]].find(isChosen)?.entryId ?? ''

export async function getCaseOffice(ctx: Context, { organisationId }: Pick<CaseDetail, 'organisationId'>): Promise<Node> {
  const [office] = await findPlaces(ctx, [organisationId ?? ''])
  if (office === undefined) throw new DomainError('NOT_FOUND')
  return office
}

const maxChoices = 50

/** Builds a choice provider that returns results only to the office's own personnel staff. */
export const personnelChoiceProvider =
  (listAll: (ctx: Context, office: Node) => Promise<{ id: string; name: string; beside: string }[]>): ChoiceProvider =>
  async (ctx, { from, q = '', id }) => {
    const { post } = ctx.caller
    if (post === null || post.node.id !== from?.id || !holds(post.role, 'keep:personnel', true)) return []
    const matches = createMatcher(q)
    const found = (await listAll(ctx, from)).filter((one) =>
      id === undefined ? matches({ names: [one.name, one.beside] }) : one.id === id,
    )
    return found
      .slice(0, maxChoices)
      .map((one) => ({ entryId: one.id, name: one.name, organisationId: from.id, organisationName: one.beside }))
  }

export const positionChoices = personnelChoiceProvider(async (ctx, office) =>
  (await loadSeats(ctx, office)).seats.flatMap(({ id, name, abolished }) => (abolished ? [] : [{ id, name, beside: '' }])),
)

/** Lists the files that the caller may select. The current job title distinguishes people with the same name. */
export const fileChoices = personnelChoiceProvider(async (ctx, office) => {
  const excludedIds = await listOwnAndKinFileIds(ctx, office)
  const currentOffices = (await listCadreFacts(ctx, office, ['OFFICE'])).filter(isActiveOn(dayOf(ctx.now)))
  const titles = new Map(currentOffices.map(({ cadreId, answers }) => [cadreId, textOf(answers['title'])]))
  return (await listCadreFiles(ctx, office)).flatMap(({ id, name }) =>
    excludedIds.has(id) ? [] : [{ id, name, beside: titles.get(id) ?? '' }],
  )
})
