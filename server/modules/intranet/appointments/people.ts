/** Choice providers for the positions and people that a personnel office's case can refer to. */
import { findPlaces } from '#modules/directory/agencies'
import { factsOf, filesOf } from '#modules/intranet/cadres'
import type { Finder, CaseDetail } from '#modules/core/cases'
import { holds } from '#contract/roles'
import { type Context, DomainError, type Node } from '#platform'
import { type Answers, isChosen } from '#procedures'
import { dayOf } from '#rules'
import { holdsOn, nearOnes, seatsOf, textOf } from './board.ts'

export const idIn = (answers: Answers, key: string): string => [answers[key]].find(isChosen)?.entryId ?? ''

export async function officeOf(ctx: Context, { organisationId }: Pick<CaseDetail, 'organisationId'>): Promise<Node> {
  const [office] = await findPlaces(ctx, [organisationId ?? ''])
  if (office === undefined) throw new DomainError('NOT_FOUND')
  return office
}

const mostFound = 50

/** Builds a choice provider that returns results only to the office's own personnel staff. */
export const ofOffice =
  (all: (ctx: Context, office: Node) => Promise<{ id: string; name: string; beside: string }[]>): Finder =>
  async (ctx, { from, q = '', id }) => {
    const { post } = ctx.caller
    if (post === null || post.node.id !== from?.id || !holds(post.role, 'keep:personnel', true)) return []
    const found = (await all(ctx, from)).filter((one) => (id === undefined ? `${one.name} ${one.beside}`.includes(q) : one.id === id))
    return found
      .slice(0, mostFound)
      .map((one) => ({ entryId: one.id, name: one.name, organisationId: from.id, organisationName: one.beside }))
  }

export const positions = ofOffice(async (ctx, office) =>
  (await seatsOf(ctx, office)).seats.flatMap(({ id, name, abolished }) => (abolished ? [] : [{ id, name, beside: '' }])),
)

/** Lists the files that the caller may select. The current job title distinguishes people with the same name. */
export const files = ofOffice(async (ctx, office) => {
  const near = await nearOnes(ctx, office)
  const held = (await factsOf(ctx, office, ['OFFICE'])).filter(holdsOn(dayOf(ctx.now)))
  const titles = new Map(held.map(({ cadreId, answers }) => [cadreId, textOf(answers['title'])]))
  return (await filesOf(ctx, office)).flatMap(({ id, name }) => (near.has(id) ? [] : [{ id, name, beside: titles.get(id) ?? '' }]))
})
