/** The ledgers of this module that can be too large for a direct download. */
import type { Operation } from '#contract/operation'
import { getDutyLedger, getFloatingList, getRegisterBook } from '#contract/portal/papers'
import { listRegister, type RegisterEntry, registerToRead } from '#modules/directory/registers'
import { countOrganisationsWithDuties } from '#modules/party-life/duties'
import { listFloating } from '#modules/party-life/floating'
import type { Context, Node } from '#platform'
import { requireApprovalForLargeExport } from '../approval.ts'
import { fileName } from '../format.ts'
import { floatingSheet, registerSheet, yearLedger, yearSheet } from '../ledgers.ts'
import { type BranchYear, type FloatingRow, listBranchYearsAfter } from '../year.ts'
import type { ExportKind, ExportSource } from './kinds.ts'

/** An empty export is audited as one row, because zero rows would mean that it was rejected. */
const auditExport = (ctx: Context, { id }: Operation, node: Node, subjectId: string | null, rows: number): void =>
  ctx.audit({ operation: id, county: node.county, subjectId, rows: Math.max(1, rows) })

const cursorQuery = (cursor: string | undefined): { cursor?: string } => (cursor === undefined ? {} : { cursor })

export const floatingListExport: ExportKind<{ side: 'OUT' | 'IN' }> = {
  operation: getFloatingList,
  open(_ctx, services, node, { side }): ExportSource<FloatingRow> {
    const title = side === 'OUT' ? { zh: '流出党员名册', en: 'Outgoing members' } : { zh: '流入党员名册', en: 'Incoming members' }
    const read = (ctx: Context, limit: number, cursor?: string) =>
      listFloating(ctx, node, { side, q: '', all: 'false', limit, ...cursorQuery(cursor) })
    return {
      ...floatingSheet(node, title.zh),
      title,
      fileName: fileName([node.name, title.zh], 'xlsx'),
      count: async (ctx) => Object.values((await read(ctx, 1)).counts).reduce((sum, count) => sum + count, 0),
      read,
      async admit(ctx, rows) {
        await requireApprovalForLargeExport(ctx, services, { operation: getFloatingList, node, name: title.zh, rows, query: { side } })
        auditExport(ctx, getFloatingList, node, node.id, rows)
      },
    }
  },
}

/** The duty ledger with `reach=below`. An organisation's own duties are always few. */
export const dutySummaryExport: ExportKind<{ year: number }> = {
  operation: getDutyLedger,
  open(_ctx, services, node, { year }): ExportSource<BranchYear> {
    const name = `${year}年度${yearLedger.name}`
    return {
      ...yearSheet(node, year),
      title: { zh: name, en: `Branch summary ${year}` },
      fileName: fileName([node.name, name], 'xlsx'),
      count: (ctx) => countOrganisationsWithDuties(ctx, node, year),
      read: (ctx, limit, cursor = '') => listBranchYearsAfter(ctx, node, year, cursor, limit),
      async admit(ctx, rows) {
        await requireApprovalForLargeExport(ctx, services, { operation: getDutyLedger, node, name, rows, query: { year, reach: 'below' } })
        auditExport(ctx, getDutyLedger, node, node.id, rows)
      },
    }
  },
}

export const registerExport: ExportKind<{ register: string }> = {
  operation: getRegisterBook,
  async open(opening, _services, node, options): Promise<ExportSource<RegisterEntry>> {
    const { place, register } = await registerToRead(opening, node, options.register)
    const read = (ctx: Context, limit: number, cursor?: string) =>
      listRegister(ctx, place, register.code, { limit, ended: 'yes', ...cursorQuery(cursor) })
    return {
      ...registerSheet(node, register),
      title: { zh: register.words.zh, en: register.words.en },
      fileName: fileName([node.name, register.words.zh], 'xlsx'),
      count: async (ctx) => (await read(ctx, 1)).total,
      read,
      admit: async (ctx, rows) => auditExport(ctx, getRegisterBook, node, null, rows),
    }
  },
}
