/** Ends a transfer whose letter states the branch, stage or membership that a voided change had recorded. */
import { randomUUID } from 'node:crypto'
import { applyAutomaticStep, readCaseDetail } from '#modules/core/cases'
import { type IssuedDocument, wrongDocumentsHook } from '#modules/directory/members'
import { type Context, sql } from '#platform'
import { inTransitStates } from './row.ts'

const title = { zh: '党员组织关系介绍信', en: 'Transfer letter' }

/** A transfer without a valid letter goes on, because its next letter is filled from the corrected record. */
export const wrongLettersHook = wrongDocumentsHook.implement('transfers', async (ctx, services, wrong): Promise<IssuedDocument[]> => {
  const key = await ctx.find(sql<{ county: string; id: string }>`
    select k.county, k.id from transfers.transfer t join cases.case k on k.county = t.county and k.id = t.id
    where t.member_id = ${wrong.memberId} and t.is_open and k.procedure = 'transfer' and k.state = any(${inTransitStates}::text[])`)
  if (key === undefined) return []
  const isThisCase = sql`k.county = ${key.county} and k.id = ${key.id}`
  const { fromBranch = '', stage = '' } = (await readCaseDetail(ctx, services, isThisCase)).life.answers
  if (!wrong.isNoMember && stage !== wrong.stage && fromBranch !== wrong.branch?.name) return []
  const revoke = async (writeCtx: Context) =>
    applyAutomaticStep(writeCtx, services, await readCaseDetail(writeCtx, services, isThisCase, true), 'lapse', randomUUID(), {
      lapsed: 'CORRECTED',
    })
  return [{ title, revoke }]
})
