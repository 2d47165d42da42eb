/**
 * Turns a bad review into a rectification order (procedures/services/badReview.ts). The order identifies neither the rater nor the rated
 * case, unless the rater agreed to a phone call.
 */
import { randomUUID } from 'node:crypto'
import { getAgencyAreaCode, type Office, officesFor } from '#modules/directory/agencies'
import { type StepHooks, createCaseWithHistory } from '#modules/core/cases'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type { getRating, putRating } from '#contract/public-services/ratings'
import { type Context, sql, validationError, type Services } from '#platform'
import { type Chosen, getEarliestDueDate, getCaseState } from '#procedures'
import { dayOf } from '#rules'
import { type Keys, readCase, withRecordAccess, type RatableCase } from './ratable.ts'

const toChosen = ({ id, name }: Office): Chosen => ({ entryId: id, name, organisationId: id })

/** Finds the office that decides appeals: the nearest 政务服务管理局 other than the rated office, or else the provincial government. */
export async function getAppealOffice(ctx: Context, office: Office): Promise<Office> {
  const centres = ['COUNTY', 'PREFECTURE', 'PROVINCE'].map((level) => ({ matter: 'ANY', level }))
  const found = await officesFor(ctx, await getAgencyAreaCode(ctx, office.id), [...centres, { matter: 'GOVERNMENT', level: 'PROVINCE' }])
  return found.find((each) => each !== undefined && each.id !== office.id) ?? office
}

/** Opens the rectification order for a bad review. @returns its case id @throws DomainError INVALID */
export async function openOrder(
  ctx: Context,
  keys: Services,
  { whole, applicant, offices, handlers }: RatableCase,
  { level, reasons, words, officeId, mayRing }: BodyOf<typeof putRating>,
): Promise<string> {
  const office = offices.find(({ id }) => id === (officeId ?? id))
  if (office === undefined)
    throw validationError(
      'INVALID',
      'body.officeId',
      '该单位未参与办理，请从列表中选择。',
      'This office did not handle the case. Choose from the list.',
    )
  if (mayRing && !applicant?.phone)
    throw validationError('INVALID', 'body.mayRing', '该办件未留联系电话，无法回访。', 'No phone number is on file for a follow-up call.')
  const answers = {
    level,
    ...(reasons.length > 0 && { reasons }),
    ...(words !== '' && { said: words }),
    reach: mayRing ? 'RING' : 'NONE',
    ...(mayRing && { who: `${applicant?.name} ${applicant?.phone}`, rated: `${whole.defined.words.zh} ${whole.number}` }),
    office: toChosen(office),
    judge: toChosen(await getAppealOffice(ctx, office)),
    handlers,
  }
  const id = randomUUID()
  const opening = {
    id: randomUUID(),
    step: 'open',
    side: 'rater',
    nodeId: null,
    accountId: null,
    byName: null,
    on: dayOf(ctx.now),
    answers,
  }
  await withRecordAccess(ctx, id, (caseCtx) =>
    createCaseWithHistory(caseCtx, keys, { id, organisation: null, procedure: 'bad-review', rows: [opening] }),
  )
  return id
}

/** Returns the rater's view of an order: its status and the office's answer. */
export async function getOrderStatus(ctx: Context, keys: Keys, id: string): Promise<ReturnsOf<typeof getRating>['order']> {
  const { defined, life, offices, closedOn, county } = await readCase(ctx, keys, id)
  const { answer } = life.answers
  // The order may have been escalated to a superior office.
  const assignee = await ctx.find(sql<{ name: string }>`
    select g.name from cases.turn t join agencies.agency g on g.id = t.node_id
    where t.county = ${county} and t.case_id = ${id} and t.done_on is null order by t.since, length(t.path) desc limit 1`)
  return {
    office: (assignee ?? offices.get(getCaseState(life) === 'EXCLUDED' ? 'judge' : 'office'))?.name ?? '',
    stateWords: defined.states[getCaseState(life)]?.words ?? defined.words,
    due: closedOn === null ? (getEarliestDueDate(defined, life)?.day ?? null) : null,
    answer: typeof answer === 'string' ? answer : null,
  }
}

export const badReviewHooks: Partial<StepHooks> = {
  async moved(ctx, _keys, { id, life }) {
    if (getCaseState(life) !== 'EXCLUDED') return
    await withRecordAccess(ctx, id, async (caseCtx) => {
      const rated = await caseCtx.query(sql<{ county: string; id: string; receivedBy: string }>`
        update ratings.rating r set excluded = true from cases.case k
        where r.order_id = ${id} and k.county = r.county and k.id = r.id returning k.county, k.id, k.received_by`)
      for (const { county, id: subjectId, receivedBy: nodeId } of rated)
        caseCtx.emit({ type: 'ratings.rating.excluded', county, nodeId, path: '', subjectId })
    })
  },
}
