/** Imports the member roster from Excel. */
import { randomUUID } from 'node:crypto'
import { nationalItems, type putRosterSheet } from '#contract/membership/national'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { domainError, type Context, DomainError, type Node, type LocalizedText, type Services, joinSentences } from '#platform'
import { findContradictions } from '#rules'
import { formatItemNames, formatItemValue, findIdentityNumberProblem, parseRosterSheet, type SheetRow, type RosterValues } from './cells.ts'
import {
  type Branch,
  findRowBranch,
  canImportValue,
  differingItems,
  listBranches,
  listRosterRecords,
  type Match,
  createRowMatcher,
  type RosterRecord,
  saveRosterRecord,
} from './records.ts'

type RowResult = ReturnsOf<typeof putRosterSheet>['verdicts'][number]

const rowError = ({ zh, en }: LocalizedText) => domainError('INVALID', zh, en)
const blank = Object.fromEntries(nationalItems.map((item) => [item, ''])) as RosterValues

async function addMember(
  ctx: Context,
  services: Services,
  branch: Branch | undefined,
  row: SheetRow,
  { alike }: Match,
): Promise<RowResult> {
  const values = { ...blank, ...row.values }
  const problem = findIdentityNumberProblem(values.identityNumber)
  if (problem !== undefined) throw rowError(problem)
  if (branch === undefined)
    throw rowError({
      zh: `党支部“${values.branch}”不存在或有重名，请在“所在党支部”中填写全称。`,
      en: `The branch “${values.branch}” was not found or is not unique. Enter its full name.`,
    })
  if (values.stage !== 'FULL' && values.stage !== 'PROBATIONARY')
    throw rowError({ zh: '人员类别请填写“正式党员”或“预备党员”。', en: 'The stage must be full or probationary member.' })
  await saveRosterRecord(ctx, services, branch.id, randomUUID(), { ...values, membership: values.membership || 'NORMAL' })
  const sameNameWarning = {
    zh: '已有同名同生日但身份证号不同的党员，将按两人登记。如为同一人，请先核对号码。',
    en: 'A member has the same name and date of birth but a different number, so a separate record is created. If they are the same person, check the number first.',
  }
  const warnings = [...(alike.length > 0 ? [sameNameWarning] : []), ...findContradictions(values).map(({ message }) => message)]
  const why = joinSentences(warnings)
  return { verdict: 'added', why: warnings.length > 0 ? why : null }
}

async function updateMember(ctx: Context, services: Services, file: RosterRecord, row: SheetRow): Promise<RowResult> {
  const differing = differingItems(file, row)
  if (differing.length === 0) return { verdict: 'same', why: null }
  if (differing.includes('name') && differing.includes('bornOn'))
    throw rowError({
      zh: `该身份证号属于${file.values.name}，姓名和出生日期均不一致。请检查是否串行；确需修改的，请在党员信息中办理。`,
      en: `This number belongs to ${file.values.name}, but the name and date of birth do not match. Check for misaligned rows, or edit the member record.`,
    })
  const imported = differing.filter((item) => canImportValue(row, item))
  const values = { ...file.values, ...Object.fromEntries(imported.map((item) => [item, row.values[item]])) }
  if (imported.length > 0) await saveRosterRecord(ctx, services, file.branch.id, file.id, values, file.version)
  const ignored = formatItemNames(differing.filter((item) => !imported.includes(item)))
  const warnings = findContradictions({ ...values, monthOnly: file.monthOnly }, { ...file.values, monthOnly: file.monthOnly })
  const describe = (language: keyof LocalizedText, rest: string) =>
    [
      ...imported.map(
        (item) =>
          `${nationalItems.words[item][language]} ${formatItemValue(item, file.values[item])[language] || '—'} → ${formatItemValue(item, values[item])[language]}`,
      ),
      ...(ignored.zh === '' ? [] : [rest]),
      ...warnings.map(({ message }) => message[language]),
    ].join(language === 'zh' ? '；' : '; ')
  return {
    verdict: imported.length > 0 ? 'changed' : 'kept',
    why: {
      zh: describe('zh', `${ignored.zh}不可通过导入修改，请在党员信息中办理`),
      en: describe('en', `not changed by a sheet, but in the member’s record: ${ignored.en}`),
    },
  }
}

const needsApprovalMessage = {
  zh: '该人员的姓名或手机号须经上级同意方可修改，请在党员信息中办理。',
  en: 'Changing this name or mobile number requires superior approval. Edit the member record instead.',
}

/** Imports one row atomically. An error rolls back the row and any approval request that it created. */
async function tryRow(ctx: Context, work: (rowCtx: Context) => Promise<RowResult>): Promise<RowResult> {
  try {
    return await ctx.as(ctx.caller, work)
  } catch (error) {
    if (!(error instanceof DomainError)) throw error
    return { verdict: 'wrong', why: ['AGREEMENT_NEEDED', 'PROOF_NEEDED'].includes(error.code) ? needsApprovalMessage : error.sentence }
  }
}

/** Thrown to roll back a dry run. */
const dryRunRollback = new DomainError('WRONG_STATE')

/** Imports roster rows and returns a result for each. A dry run (`trial`) does the same work and rolls it back. Idempotent. */
export async function importRoster(
  ctx: Context,
  services: Services,
  node: Node,
  sheet: BodyOf<typeof putRosterSheet>,
): Promise<RowResult[]> {
  const rows = parseRosterSheet(ctx, sheet)
  const [match, branches] = [createRowMatcher(await listRosterRecords(ctx, services, node)), await listBranches(ctx, node)]
  const verdicts: RowResult[] = []
  const seen = new Map<string | undefined, number>()
  async function importRow(rowCtx: Context, row: SheetRow): Promise<RowResult> {
    const found = match(row)
    const who = found.file?.id ?? row.values.identityNumber
    const first = seen.get(who)
    if (first !== undefined) throw rowError({ zh: `与第${first}行为同一人。`, en: `The same person as in row ${first}.` })
    const unread = formatItemNames(row.unread)
    if (row.unread.length > 0)
      throw rowError({ zh: `${unread.zh}无法识别，请核对格式。`, en: `Not recognised: ${unread.en}. Check the format.` })
    const verdict = await (found.file
      ? updateMember(rowCtx, services, found.file, row)
      : addMember(rowCtx, services, findRowBranch(branches, node, row), row, found))
    seen.set(who, row.line)
    return verdict
  }
  await ctx
    .as(ctx.caller, async (importCtx) => {
      for (const row of rows) verdicts.push(await tryRow(importCtx, (rowCtx) => importRow(rowCtx, row)))
      if (sheet.trial) throw dryRunRollback
    })
    .catch((error: unknown) => {
      if (error !== dryRunRollback) throw error
    })
  ctx.audit({ operation: 'statistics.putRosterSheet', county: node.county, subjectId: node.id, rows: rows.length })
  return verdicts
}
