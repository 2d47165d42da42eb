import { readAmendmentFile } from '#contract/public-services/catalogue'
import * as contract from '#contract/administration/imports'
import { listRosterChanges, putRosterChanges } from '#contract/administration/rosterUpdates'
import { type Call, type Context, handle, type RouteHandler, handleInSteps, type Services } from '#platform'
import { cancel, commit, dismiss, putRow, undo } from './actions.ts'
import { withHeaders } from './describeSheet.ts'
import { readItemWorkbook } from './kinds/itemsWorkbook.ts'
import { listRows } from './listRows.ts'
import { putMapping } from './mapping.ts'
import { getOwnImport, type ImportRecord, listOwnImports, openOwnImport, toDetail } from './records.ts'
import { listChanges, putChanges } from './rosterUpdate/selection.ts'
import { upload } from './upload.ts'
import { type Download, planFailedRows, planTemplate, writeWorkbook, xlsxType } from './workbooks.ts'
import { readNationalRoster } from '#contract/membership/national'
import { readNationalFile } from './kinds/rosterFormatNational.ts'

/** Each of these calls reads or writes a whole workbook. */
const workerLimit = { atOnce: 2, mostWaiting: 20 }

async function send({ answer }: Pick<Call<unknown>, 'answer'>, { name, sheets }: Download): Promise<void> {
  answer.bytes(await writeWorkbook(sheets), xlsxType, name)
}

export function routes(services: Services): RouteHandler[] {
  const detail = async (ctx: Context, record: Promise<ImportRecord>) => toDetail(ctx, services, await record)
  return [
    handleInSteps(contract.getImportTemplate, (call) => send(call, planTemplate(call.query.kind, call.query.variant ?? null)), workerLimit),
    handleInSteps(
      contract.uploadImport,
      ({ params, query, node, body }, within) =>
        upload(
          within,
          services,
          { id: params.importId, node, kind: query.kind, variant: query.variant ?? null, fileName: query.name },
          body,
        ),
      workerLimit,
    ),
    handleInSteps(readAmendmentFile, ({ body }) => readItemWorkbook(body), workerLimit),
    handle(contract.listImports, (ctx, { query }) => listOwnImports(ctx, services, query)),
    handle(contract.getImport, (ctx, { params }) => detail(ctx, getOwnImport(ctx, params.importId))),
    handle(contract.getImportMapping, async (ctx, { params, query }) => {
      const opened = await openOwnImport(ctx, services, params.importId)
      const { record, node, notices } = opened
      const headerLines = opened.sheets.map((_, index) => (index === query.sheet ? query.headerLine : undefined))
      const sheets = await withHeaders(ctx, services.secrets, opened, headerLines)
      ctx.audit({ operation: 'imports.getMapping', county: node.county, subjectId: record.id, rows: sheets.length })
      return { sheets, notices }
    }),
    handleInSteps(
      contract.putImportMapping,
      ({ params, body }, within) => putMapping(within, services, params.importId, body),
      workerLimit,
    ),
    handle(contract.listImportRows, (ctx, { params, query }) => listRows(ctx, services, params.importId, query)),
    handle(contract.putImportRow, (ctx, { params, body }) => detail(ctx, putRow(ctx, services, params.importId, params.rowId, body))),
    handle(listRosterChanges, (ctx, { params, query }) => listChanges(ctx, services, params.importId, query)),
    handle(putRosterChanges, (ctx, { params, body }) => detail(ctx, putChanges(ctx, services, params.importId, body))),
    handle(contract.commitImport, (ctx, { params, body }) => detail(ctx, commit(ctx, services, params.importId, body.version))),
    handle(contract.cancelImport, (ctx, { params }) => detail(ctx, cancel(ctx, params.importId))),
    handle(contract.undoImport, (ctx, { params }) => detail(ctx, undo(ctx, services, params.importId))),
    handle(contract.dismissImport, (ctx, { params }) => detail(ctx, dismiss(ctx, params.importId))),
    handleInSteps(
      contract.getFailedImportRows,
      async (call, within) => send(call, await within((ctx) => planFailedRows(ctx, services, call.params.importId))),
      workerLimit,
    ),
    handleInSteps(readNationalRoster, ({ body }) => readNationalFile(body), { atOnce: 1, mostWaiting: 20 }),
  ]
}
