import { randomUUID } from 'node:crypto'
import { applyAutomaticStep, readCaseDetail } from '#modules/core/cases'
import { type Context, type Services, sql } from '#platform'
import type { Answers } from '#procedures'

/** Takes an automatic step in a case that the caller may be unable to read. Does nothing if the case no longer allows the step. */
export const moveCase = (ctx: Context, services: Services, caseId: string, step: string, brought: Answers = {}): Promise<void> =>
  ctx.as({ ...ctx.caller, record: caseId }, async (caseCtx) => {
    const detail = await readCaseDetail(caseCtx, services, sql`k.id = ${caseId}`, true)
    await applyAutomaticStep(caseCtx, services, detail, step, randomUUID(), brought)
  })
