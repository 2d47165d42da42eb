/** Decides which of a person's records an erasure removes, and explains the rest. Writes nothing. */
import type { ErasableCategory, ErasureOutcome } from '#contract/portal/privacy'
import type { Words } from '#contract/vocabulary'
import { type CaseDetail, findErasableDate, readCaseUnrestricted, findClosureStep } from '#modules/core/cases'
import { backupDays } from '#modules/core/exchange'
import { type Context, type RawBuilder, type Services, sql, listPersonRules } from '#platform'
import { dayOf, formatDayWithYear } from '#rules'
import { type DataRule, tablesOf } from './dataRules.ts'
import { formRepliesHook } from './formReplies.ts'
import { findMemberSide, listMemberCaseIds } from './memberCases.ts'
import { type DataSubject, listRulesFor } from './subject.ts'

export type Keys = Pick<Services, 'secrets'>

export interface ErasureScope {
  kind: 'ERASE' | 'CLOSE_ACCOUNT'
  /** Null for all categories. */
  category: ErasableCategory | null
}

export interface OwnCase {
  detail: CaseDetail
  /** FORMS for the approval of a form reply. */
  category: 'CASES' | 'FORMS'
  /** Such a case is kept permanently. */
  isPartyRecord: boolean
  keptBecause: Words | undefined
}

/** Checks whether the scope erases the data of a rule. */
export const covers = ({ kind, category }: ErasureScope, erasure: DataRule['erasure']): boolean =>
  erasure === 'CLOSURE' ? kind === 'CLOSE_ACCOUNT' : typeof erasure === 'string' && (category === null || category === erasure)

/** SQL: `table where condition`, for each table from which the rule deletes the subject's rows. */
export const listDeletions = (ctx: Context, rule: DataRule, { accountId, memberId }: DataSubject): RawBuilder<unknown>[] =>
  listPersonRules(ctx, 'erased')
    .filter(({ table }) => tablesOf(rule).includes(table))
    .map(({ table, column }) => sql`${sql.table(table)} where ${sql.ref(column)} in (${accountId}, ${memberId})`)

function findReasonToKeep(detail: CaseDetail, isPartyRecord: boolean, hasCertificate: boolean, today: string): Words | undefined {
  if (isPartyRecord) return { zh: '属于党组织的工作记录。', en: 'It is a record of the party organisation.' }
  if (detail.closedOn === null) return { zh: '尚未办结，办理仍需使用。', en: 'It is still being handled.' }
  if (hasCertificate)
    return { zh: '已签发证照，须供核验。如需删除，请联系签发单位。', en: 'Its certificate must stay verifiable. Ask the issuing office.' }
  const day = findErasableDate(detail, today)
  if (day === undefined) return undefined
  const { zh, en } = formatDayWithYear(day)
  return { zh: `尚在保存期内，${zh}起可删除。`, en: `It is within its retention period, and can be erased from ${en}.` }
}

/** Lists cases that are not yet erased, with any reason to keep them. @param condition on the case `k` */
export async function listCases(ctx: Context, keys: Keys, condition: RawBuilder<unknown>): Promise<OwnCase[]> {
  const rows = await ctx.query(sql<{ county: string; id: string; isReply: boolean; ofOrganisation: boolean; hasCertificate: boolean }>`
    select county, id, procedure = 'form-approval' as is_reply, organisation_id is not null as of_organisation,
      exists (select from certificates.edition e where e.county = k.county and e.case_id = k.id and e.ended_on is null) as has_certificate
    from cases.case k where key_sealed is not null and (${condition}) order by opened_on, id`)
  const result: OwnCase[] = []
  for (const { isReply, ofOrganisation, hasCertificate, ...key } of rows) {
    const detail = await readCaseUnrestricted(ctx, keys, key)
    const isPartyRecord = (ofOrganisation && !isReply) || findMemberSide(detail.defined) !== undefined
    const keptBecause = findReasonToKeep(detail, isPartyRecord, hasCertificate, dayOf(ctx.now))
    result.push({ detail, category: isReply ? 'FORMS' : 'CASES', isPartyRecord, keptBecause })
  }
  return result
}

const listReplyIds = async (ctx: Context, { accountId }: DataSubject): Promise<string[]> =>
  (await ctx.hooks.find(formRepliesHook)?.listIds(ctx, accountId)) ?? []

/** Lists the person's applications, the approvals of their form replies, and the cases about them as a member. */
export async function listSubjectCases(ctx: Context, keys: Keys, subject: DataSubject): Promise<OwnCase[]> {
  const isApproval = sql`(k.procedure = 'form-approval' and k.id = any(${await listReplyIds(ctx, subject)}::uuid[]))`
  const memberCaseIds = await listMemberCaseIds(ctx, subject.memberId)
  return listCases(ctx, keys, sql`(k.applicant_id = ${subject.personId} or ${isApproval}) or k.id = any(${memberCaseIds}::uuid[])`)
}

const withdrawnOnClosure: Words = {
  zh: '注销账号时自动撤回，不再办理，仅按保存期保留。',
  en: 'Closing the account withdraws it. It is kept only for its retention period.',
}

export async function listCasesInScope(ctx: Context, keys: Keys, subject: DataSubject, scope: ErasureScope): Promise<OwnCase[]> {
  const cases = (await listSubjectCases(ctx, keys, subject)).filter(({ category }) => covers(scope, category))
  for (const own of cases)
    if (scope.kind === 'CLOSE_ACCOUNT' && findClosureStep(own.detail, dayOf(ctx.now)) !== undefined) own.keptBecause = withdrawnOnClosure
  return cases
}

/** Only a case that existed at the request is erased later. */
export const wasOpenedBy = ({ detail: { rows } }: OwnCase, requestedAt: Date): boolean =>
  rows.some(({ at }) => at !== undefined && new Date(at) <= requestedAt)

function describeKeptCase(own: OwnCase, requestedAt: Date): ErasureOutcome['kept'] {
  const { detail, keptBecause, isPartyRecord } = own
  if (keptBecause === undefined) return []
  const what = { zh: `办件 ${detail.number}`, en: `Case ${detail.number}` }
  if (isPartyRecord) return [{ what, why: keptBecause }]
  const next = wasOpenedBy(own, requestedAt)
    ? { zh: '保留原因消除后自动删除。', en: 'It is erased automatically when this reason ends.' }
    : { zh: '该办件晚于本申请，不会自动删除。', en: 'It is newer than this request, and is not erased automatically.' }
  return [{ what, why: { zh: `${keptBecause.zh}${next.zh}`, en: `${keptBecause.en} ${next.en}` } }]
}

async function countRows(ctx: Context, sources: readonly RawBuilder<unknown>[]): Promise<number> {
  const counts = sources.map((source) => sql`(select count(*) from ${source})`)
  return (await ctx.get(sql<{ count: number }>`select (${sql.join(counts, sql` + `)})::int as count`)).count
}

async function countErased(ctx: Context, subject: DataSubject, rule: DataRule, cases: readonly OwnCase[]): Promise<number> {
  if (rule.erasure === 'CLOSURE') return 1
  const own = cases.filter(({ category }) => category === rule.erasure)
  const keptCount = own.filter(({ keptBecause }) => keptBecause !== undefined).length
  if (rule.erasure === 'CASES') return own.length - keptCount
  if (rule.erasure === 'FORMS') return (await listReplyIds(ctx, subject)).length - keptCount
  return countRows(ctx, listDeletions(ctx, rule, subject))
}

const backups = {
  what: { zh: '备份中的副本', en: 'Copies in backups' },
  why: { zh: `随备份到期清除，最长${backupDays}天。`, en: `They expire with the backups, within ${backupDays} days.` },
}

/** Describes the result of erasing now. This is the stored form; `outcomeViews.ts` parses its case numbers. */
export async function describeErasure(
  ctx: Context,
  subject: DataSubject,
  scope: ErasureScope,
  cases: readonly OwnCase[],
  requestedAt = ctx.now,
): Promise<ErasureOutcome> {
  const erased: ErasureOutcome['erased'] = []
  const kept = cases.flatMap((own) => describeKeptCase(own, requestedAt))
  for (const rule of listRulesFor(subject)) {
    const { what, erasure } = rule
    if (typeof erasure === 'object' && scope.category === null) kept.push({ what, why: erasure.keptBecause })
    const count = covers(scope, erasure) ? await countErased(ctx, subject, rule, cases) : 0
    if (count > 0) erased.push({ what, count })
  }
  return { erased, kept: [...kept, backups] }
}
