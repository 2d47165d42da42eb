/** Exports and imports the member roster as Excel. */
import { randomUUID } from 'node:crypto'
import { type NationalItem, nationalItems, type putRosterSheet } from '#contract/membership/national'
import type { BodyOf, Operation, ReturnsOf } from '#contract/operation'
import { requireApprovalForLargeExport, type Column, excel, fileName, workbook } from '#modules/portal/papers'
import { domainError, type Context, DomainError, requireApproval, type Node, type LocalizedText, type Services } from '#platform'
import { dayOf, maskIdentity } from '#rules'
import {
  dateItems,
  formatItemNames,
  findIdentityNumberProblem,
  parseRosterSheet,
  type SheetRow,
  formatItemValue,
  type RosterValues,
} from './cells.ts'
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

/** Enough for the members of a large county. */
const maxExportRows = 50_000

const widths: Partial<Record<NationalItem, number>> = { gender: 6, identityNumber: 22, branch: 30, address: 30, flowDestination: 22 }

const columnsOf = (isFull: boolean) =>
  nationalItems.map((item): Column<RosterRecord> => ({
    head: nationalItems.words[item].zh,
    width: widths[item] ?? 17,
    ...(dateItems.has(item) && { format: 'yyyy-mm-dd' }),
    value({ values: { [item]: value }, monthOnly }) {
      if (value === '') return null
      if (monthOnly[item] === value) return `${value.slice(0, 4)}年${Number(value.slice(5, 7))}月`
      if (dateItems.has(item)) return new Date(`${value}T00:00:00Z`)
      if (item === 'identityNumber') return isFull ? value : maskIdentity(value)
      return isFull && item === 'phone' ? value : formatItemValue(item, value).zh
    },
  }))

/**
 * Loads the roster for export. `isFull` includes unmasked numbers and needs approval.
 * @returns a function that renders the Excel file
 * @throws DomainError TOO_MANY_RECORDS, AGREEMENT_NEEDED
 */
export async function prepareRosterExport(ctx: Context, services: Services, operation: Operation, node: Node, isFull: boolean) {
  const files = (await listRosterRecords(ctx, services, node, maxExportRows)).filter(({ isListed }) => isListed)
  const rows = files.length
  if (isFull) {
    const purpose = ctx.caller.purpose ?? ''
    await requireApproval(ctx, services, {
      operation,
      needs: 'agree:export',
      node,
      about: {
        zh: `导出${node.name}的党员名册（含完整身份证号和手机号），共${rows}人。用途：${purpose}`,
        en: `Export the roster of ${node.name} with full identity and mobile numbers, ${rows} people. Purpose: ${purpose}`,
      },
      asked: { params: { organisationId: node.id }, query: { purpose } },
      fetched: true,
    })
    for (const { county, id } of files) ctx.audit({ operation: operation.id, county, subjectId: id, rows: 1 })
  } else await requireApprovalForLargeExport(ctx, services, { operation, node, name: '党员名册', rows, query: {} })
  ctx.audit({ operation: operation.id, county: node.county, subjectId: node.id, rows: Math.max(1, rows) })
  const today = dayOf(ctx.now)
  const about = [
    `${node.name}　党员名册　${today}　共 ${rows} 人　导出人：${ctx.account.name}`,
    '各列按全国党员管理信息系统的顺序排列，修改后可重新导入。空白单元格不覆盖原有内容；人员类别、党籍、所在支部须凭文件办理，不可通过导入修改。',
    isFull ? '含完整的身份证号和手机号，使用后请及时删除。' : '身份证号和手机号已脱敏，重新导入时请勿修改这两项及姓名。',
  ]
  return async () => ({
    content: await workbook('党员名册', columnsOf(isFull), files, about),
    mediaType: excel,
    name: fileName([node.name, '党员名册', today], 'xlsx'),
  })
}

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
  return { verdict: 'added', why: alike.length > 0 ? sameNameWarning : null }
}

async function updateMember(ctx: Context, services: Services, file: RosterRecord, row: SheetRow): Promise<RowResult> {
  const differing = differingItems(file, row).filter((item) => row.values[item] !== '')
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
  const describe = (language: keyof LocalizedText, rest: string) =>
    [
      ...imported.map(
        (item) =>
          `${nationalItems.words[item][language]} ${formatItemValue(item, file.values[item])[language] || '—'} → ${formatItemValue(item, values[item])[language]}`,
      ),
      ...(ignored.zh === '' ? [] : [rest]),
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
  const rows = parseRosterSheet(sheet)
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
