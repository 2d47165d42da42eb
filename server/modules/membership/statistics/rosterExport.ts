/** Exports the member roster as Excel: directly, or as a job of any size. */
import { getFullRosterBook, getRosterBook, type NationalItem, nationalItems } from '#contract/membership/national'
import {
  type Column,
  excel,
  type ExportKind,
  type ExportSource,
  fileName,
  requireApprovalForLargeExport,
  workbook,
} from '#modules/portal/papers'
import { type Context, type Node, requireApproval, type Services } from '#platform'
import { dayOf, maskIdentity } from '#rules'
import { formatItemValue } from './cells.ts'
import { dateItems } from './itemTypes.ts'
import { countListedMembers, listListedRecordsAfter, listRosterRecords, type RosterRecord } from './records.ts'

/** The direct download holds all rows in memory. */
const maxDirectRows = 50_000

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

/** @throws DomainError AGREEMENT_NEEDED */
function requireApprovalForFullNumbers(ctx: Context, services: Services, node: Node, rows: number): Promise<void> {
  const purpose = ctx.caller.purpose ?? ''
  return requireApproval(ctx, services, {
    operation: getFullRosterBook,
    needs: 'agree:export',
    node,
    about: {
      zh: `导出${node.name}的党员名册（含完整身份证号和手机号），共${rows}人。用途：${purpose}`,
      en: `Export the roster of ${node.name} with full identity and mobile numbers, ${rows} people. Purpose: ${purpose}`,
    },
    asked: { params: { organisationId: node.id }, query: { purpose } },
    fetched: true,
  })
}

/** Shows each member in their access log that their numbers were exported. */
function auditMembers(ctx: Context, records: readonly RosterRecord[]): void {
  for (const { county, id } of records) ctx.audit({ operation: getFullRosterBook.id, county, subjectId: id, rows: 1 })
}

/** @param isFull includes unmasked numbers, which always needs approval */
function openRoster({ now, account }: Context, services: Services, node: Node, isFull: boolean): ExportSource<RosterRecord> {
  const operation = isFull ? getFullRosterBook : getRosterBook
  const today = dayOf(now)
  return {
    title: isFull ? { zh: '党员名册（含完整号码）', en: 'Roster with full numbers' } : { zh: '党员名册', en: 'Roster' },
    sheetName: '党员名册',
    fileName: fileName([node.name, '党员名册', today], 'xlsx'),
    columns: columnsOf(isFull),
    about: (rows) => [
      `${node.name}　党员名册　${today}　共 ${rows} 人　导出人：${account.name}`,
      '各列按全国党员管理信息系统的顺序排列，修改后可重新导入。空白单元格不覆盖原有内容；人员类别、党籍、所在支部须凭文件办理，不可通过导入修改。',
      isFull ? '含完整的身份证号和手机号，使用后请及时删除。' : '身份证号和手机号已脱敏，重新导入时请勿修改这两项及姓名。',
    ],
    count: (ctx) => countListedMembers(ctx, node),
    read: (ctx, limit, cursor) => listListedRecordsAfter(ctx, services, node, cursor, limit),
    async admit(ctx, rows) {
      if (isFull) await requireApprovalForFullNumbers(ctx, services, node, rows)
      else await requireApprovalForLargeExport(ctx, services, { operation, node, name: '党员名册', rows, query: {} })
      ctx.audit({ operation: operation.id, county: node.county, subjectId: node.id, rows: Math.max(1, rows) })
    },
    ...(isFull && { auditRows: auditMembers }),
  }
}

export const rosterExport: ExportKind = { operation: getRosterBook, open: (ctx, services, node) => openRoster(ctx, services, node, false) }
export const fullRosterExport: ExportKind = {
  operation: getFullRosterBook,
  open: (ctx, services, node) => openRoster(ctx, services, node, true),
}

/**
 * Loads the roster for a direct download.
 * @returns a function that renders the Excel file
 * @throws DomainError TOO_MANY_RECORDS, AGREEMENT_NEEDED
 */
export async function prepareRosterExport(ctx: Context, services: Services, node: Node, isFull: boolean) {
  const source = openRoster(ctx, services, node, isFull)
  const records = (await listRosterRecords(ctx, services, node, maxDirectRows)).filter(({ isListed }) => isListed)
  await source.admit(ctx, records.length)
  source.auditRows?.(ctx, records)
  return async () => ({
    content: await workbook(source.sheetName, source.columns, records, source.about(records.length)),
    mediaType: excel,
    name: source.fileName,
  })
}
