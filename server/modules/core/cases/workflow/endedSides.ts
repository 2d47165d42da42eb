/** Takes the steps marked `onSideEnd`, so that no office keeps a booking or a wish for a closed account or a dissolved organisation. */
import { randomUUID } from 'node:crypto'
import { addJob, type Context, type Job, type LocalizedText, nodeReference, type Reference, type Services, sql } from '#platform'
import { isOffice, list, validateStep } from '#procedures'
import { procedures } from '#procedures/definitions'
import { dayOf } from '#rules'
import { type CaseDetail, readCaseDetail } from '../caseDetail.ts'
import { applyStep } from './applyStep.ts'

/** The procedures that have such a step. */
export const withdrawnCodes: string[] = procedures.flatMap(({ code, steps }) =>
  Object.values(steps).some(({ onSideEnd }) => onSideEnd === true) ? [code] : [],
)

export const nameProcedure = (code: string): LocalizedText | undefined => procedures.findLast((each) => each.code === code)?.words

interface SideStep {
  step: string
  side: string
}

/** Finds the marked step that one of the ended sides can take today. */
function findEndingStep({ defined, life }: CaseDetail, on: string, hasEnded: (side: string) => boolean): SideStep | undefined {
  return Object.entries(defined.steps)
    .flatMap(([step, { onSideEnd, by }]) => (onSideEnd === true ? list(by).map((side) => ({ step, side })) : []))
    .find((each) => hasEnded(each.side) && validateStep(defined, life, { ...each, who: '', on }) === undefined)
}

/** Finds the step that closing the applicant's account would take. @param on the day, Asia/Shanghai */
export const findClosureStep = (detail: CaseDetail, on: string): SideStep | undefined =>
  findEndingStep(detail, on, (side) => detail.defined.sides[side] === 'applicant')

/** Withdraws the person's cases in their name. */
export async function withdrawCasesOnClosure(ctx: Context, services: Services, accountId: string, personId: string | null): Promise<void> {
  const open = await ctx.query(sql<{ county: string; id: string }>`
    select county, id from cases.case where applicant_id = ${personId} and closed_on is null and procedure = any(${withdrawnCodes}::text[]) order by 1, 2`)
  for (const { county, id } of open)
    await ctx.as({ ...ctx.caller, record: id }, async (caseCtx) => {
      const detail = await readCaseDetail(caseCtx, services, sql`k.county = ${county} and k.id = ${id}`, true)
      const ending = findClosureStep(detail, dayOf(ctx.now))
      if (ending !== undefined)
        await applyStep(caseCtx, services, detail, { ...ending, entryId: randomUUID(), nodeId: null, answers: {}, handOf: accountId })
    })
}

const isWithdrawnSql = sql<boolean>`t.closed_on is null and t.procedure = any(${withdrawnCodes}::text[])`

/** The case is encrypted, so a job does the work. */
export const ownerReference: Reference = nodeReference({
  on: ['dissolved'],
  policy: 'end',
  isLive: ({ county }) => sql`t.county = ${county} and ${isWithdrawnSql}`,
  kinds: { value: sql`t.procedure`, name: nameProcedure },
  describe: (count, kinds) => ({
    zh: `${count}件预约、申请或协议${kinds.zh}将自动终止。`,
    en: `Bookings, requests and agreements (${count}) will end${kinds.en}.`,
  }),
  undo: {
    policy: 'keep',
    warning: {
      zh: '因此终止的预约、申请或协议不恢复，请重新办理。',
      en: 'The bookings, requests and agreements that it ended stay ended. Enter them again.',
    },
  },
  async run(ctx, { from }) {
    const open = await ctx.query(sql<{ county: string; id: string }>`
      select county, id from cases.case t where county = ${from.county} and organisation_id = ${from.id} and ${isWithdrawnSql}`)
    for (const key of open) await addJob(ctx, 'cases.withdrawForOwner', key)
  },
})

export const withdrawForOwnerJob = (services: Services): Job => ({
  name: 'cases.withdrawForOwner',
  async work(ctx, { county, id }) {
    const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
    const { defined, offices, organisationId } = detail
    const ending = findEndingStep(
      detail,
      dayOf(ctx.now),
      (side) => isOffice(defined.sides[side]) && offices.get(side)?.id === organisationId,
    )
    if (ending !== undefined)
      await applyStep(ctx, services, detail, { ...ending, entryId: randomUUID(), nodeId: organisationId, answers: {} })
  },
})
