/** A case that would end with its applicant's death also ends when they close their account, so that no new office gets their details. */
import { randomUUID } from 'node:crypto'
import { type Context, type Services, sql } from '#platform'
import { list, validateStep } from '#procedures'
import { dayOf } from '#rules'
import { readCaseDetail } from '../caseDetail.ts'
import { applyStep } from './applyStep.ts'
import { endingCodes } from './deaths.ts'

/** Takes the applicant's step `withdraw` in their name, in each such case that allows it. */
export async function withdrawCasesOnClosure(ctx: Context, services: Services, accountId: string, personId: string | null): Promise<void> {
  const open = await ctx.query(sql<{ county: string; id: string }>`
    select county, id from cases.case where applicant_id = ${personId} and closed_on is null and procedure = any(${endingCodes}::text[]) order by 1, 2`)
  for (const { county, id } of open)
    await ctx.as({ ...ctx.caller, record: id }, async (caseCtx) => {
      const detail = await readCaseDetail(caseCtx, services, sql`k.county = ${county} and k.id = ${id}`, true)
      const { defined, life } = detail
      const side = list(defined.steps['withdraw']?.by ?? []).find((name) => defined.sides[name] === 'applicant')
      if (side === undefined || validateStep(defined, life, { step: 'withdraw', side, who: '', on: dayOf(ctx.now) }) !== undefined) return
      await applyStep(caseCtx, services, detail, {
        entryId: randomUUID(),
        step: 'withdraw',
        side,
        nodeId: null,
        answers: {},
        handOf: accountId,
      })
    })
}
