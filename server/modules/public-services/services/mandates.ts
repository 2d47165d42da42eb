/** Mandates (帮办代办). A station may act for an absent resident only within their mandate, and each action is logged in that mandate. */
import { randomUUID } from 'node:crypto'
import { withPredecessorIds } from '#modules/directory/agencies'
import { type StepHooks, applyAutomaticStep, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { numberInParts } from '#contract/core/cases'
import { type Context, type Services, sql, validationError } from '#platform'
import { isPerson, getCaseState } from '#procedures'
import { listCaseItems } from './lifeEvents.ts'

/**
 * Checks that a mandate was valid on the day of the action and is still in force. A device can claim any date, and an ended mandate accepts
 * no log entries.
 */
const wasValidOn = ({ rows, life }: CaseDetail, day: string): boolean =>
  getCaseState(life) === 'IN_FORCE' && rows.some(({ step, on }) => step === 'agree' && on <= day) && day <= String(life.answers['until'])

/** Returns the applicant's mandate that covers this case. @throws DomainError INVALID with the reason if there is none */
async function getCoveringMandate(
  ctx: Context,
  keys: Pick<Services, 'secrets'>,
  detail: CaseDetail,
  stationId: string,
  day: string,
): Promise<CaseDetail> {
  const { applicant } = detail.life.answers
  const hashes = keys.secrets.lookups('identity', isPerson(applicant) ? applicant.identityNumber : '')
  const found = await ctx.query(sql<{ county: string; id: string }>`
    select k.county, k.id from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id
    where c.identity_hash = any(${hashes}::bytea[]) and k.procedure = 'mandate' and k.received_by = any(${withPredecessorIds(stationId)}) and k.state <> 'ASKED'
    order by k.closed_on desc nulls first limit 20`)
  const all: CaseDetail[] = []
  for (const { county, id } of found) all.push(await readCaseDetail(ctx, keys, sql`k.county = ${county} and k.id = ${id}`, true))
  const valid = all.filter((one) => wasValidOn(one, day))
  const covers = ({ life }: CaseDetail) =>
    listCaseItems(detail).every(({ matter }) => matter === 'ANY' || (life.answers['matters'] as string[]).includes(matter))
  const mandate = valid.find(covers)
  if (mandate !== undefined) return mandate
  const [zh, en] =
    valid.length > 0
      ? ['该事项不在委托范围内', 'This service is outside the authorisation']
      : all.some(({ rows }) => rows.some(({ step }) => step === 'agree'))
        ? ['该申请人的委托已结束', 'The authorisation has ended']
        : ['该申请人未委托本站代办', 'The applicant has not authorised this station']
  throw validationError(
    'INVALID',
    'body.answers.mandated',
    `${zh}。请先办理委托，或由本人、家属办理。`,
    `${en}. Obtain a new authorisation, or ask the applicant or family to apply.`,
  )
}

export const recordMandateUse: StepHooks['moved'] = async (ctx, keys, detail, added) => {
  const [opening] = detail.rows
  // The platform opens the parts of a life event, so they do not count as uses of the mandate.
  const isOpened = added.length === 0 && detail.life.answers['life'] === undefined
  const entry = isOpened ? opening : added.find(({ side, nodeId }) => side === 'citizen' && nodeId !== null)
  if (entry === undefined || entry.nodeId === null || !detail.rows.some(({ answers }) => answers['mandated'] === true)) return
  const mandate = await getCoveringMandate(ctx, keys, detail, entry.nodeId, entry.on)
  const did = `${detail.defined.steps[entry.step]?.words.zh ?? '申请'}：${detail.defined.words.zh}（${numberInParts(detail.number)}）`
  await applyAutomaticStep(ctx, keys, mandate, 'used', randomUUID(), { did })
}
