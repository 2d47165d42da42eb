/** The kind `staff`: one row per person and agency. The posts go into a batch that a second person approves. */
import { findPlaces } from '#modules/directory/agencies'
import type { RowProblem } from '#contract/administration/imports'
import { submitPostBatch } from '#modules/portal/identity'
import { assertTopOrganisation } from '#modules/directory/organisations'
import type { Context } from '#platform'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { rowError, rowWarning } from '../spreadsheet/cells.ts'
import { type AgencyLookup, loadAgencyLookup } from './agenciesLookup.ts'
import { proposeByRow, withdrawByRow } from './postsProposals.ts'
import { type StaffRow, staffFormat } from './staffFormat.ts'

function findAgency(
  lookup: AgencyLookup,
  { agency, area }: StaffRow,
): { id?: string; problems: RowProblem[]; display?: Record<string, string> } {
  const areaCode = lookup.findArea(agency, area)
  if (typeof areaCode !== 'string') return { problems: [rowError('agency', areaCode.zh, areaCode.en)] }
  const named = lookup.findByName(areaCode, agency)
  const found = named ?? lookup.findByRole(areaCode, agency)
  if (found === undefined)
    return {
      problems: [
        rowError(
          'agency',
          `找不到“${agency}”。请核对名称，或先导入该机构。`,
          `“${agency}” was not found. Check the name, or import the agency first.`,
        ),
      ],
    }
  const problems = named
    ? []
    : [rowWarning('agency', `“${agency}”已匹配为“${found.name}”。`, `“${agency}” was matched to “${found.name}”.`)]
  return { id: found.id, problems, display: { agency: found.name, area: lookup.areaName(areaCode) } }
}

async function importStaff(ctx: Context, run: ImportRun, rows: readonly StaffRow[], writes: boolean): Promise<RowResult<string[]>[]> {
  const lookup = await loadAgencyLookup(ctx)
  const agencies = rows.map((row) => findAgency(lookup, row))
  const places = await findPlaces(ctx, [...new Set(agencies.flatMap(({ id }) => id ?? []))])
  const nodes = new Map(places.map((node) => [node.id, node]))
  const proposals = rows.map(({ role, name, phone }, index) => {
    const node = nodes.get(agencies[index]?.id ?? '')
    return node === undefined ? [] : [{ node, role, name, phone }]
  })
  return (await proposeByRow(ctx, run, proposals, writes)).map(({ added, unchanged, ids, messages }, index) => {
    const { problems = [], display = {} } = agencies[index] ?? {}
    const outcome = added > 0 ? 'added' : unchanged > 0 ? 'unchanged' : 'failed'
    const found = messages.map(({ zh, en }) => (outcome === 'failed' ? rowError : rowWarning)(null, zh, en))
    return { outcome, problems: [...problems, ...found], display, ...(ids.length > 0 && { undo: ids }) }
  })
}

export const staffImport: ImportDefinition<StaffRow, string[]> = {
  format: () => staffFormat,
  batchSize: 2000,
  authorize: (_ctx, { node }) => assertTopOrganisation(node),
  preview: async (ctx, run, rows) => (await importStaff(ctx, run, rows, false)).map(({ undo: _undo, ...result }) => result),
  apply: (ctx, run, rows) => importStaff(ctx, run, rows, true),
  finish: (ctx, run) => submitPostBatch(ctx, run.id),
  undo: withdrawByRow,
}
