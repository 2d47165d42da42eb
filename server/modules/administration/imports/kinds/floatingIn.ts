/** Imports the guests whose home branch is not on the platform (外地流入党员). A stored stay is never changed. */
import { findRegisteredElsewhere } from '#modules/directory/members'
import { findAreaChoice } from '#modules/membership/transfers'
import { deleteImportedGuest, findExistingStay, insertImportedGuest } from '#modules/party-life/floating'
import type { Context } from '#platform'
import { isBranch } from '#rules/branches'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { rowError, rowWarning } from '../spreadsheet/cells.ts'
import { failedRow, mapInOrder } from './activityCells.ts'
import { tooManyTaken } from './candidates.ts'
import { findDestination, loadAreaIndex } from './floatingDestination.ts'
import { floatingInFormat, type GuestRow } from './floatingInFormat.ts'
import { loadDirectory } from './postsPlaces.ts'

const noBranch = rowError('branch', '请填写接收党支部。', 'Enter the host branch.')
const unknownArea = rowError('area', '无法确定流出地，请从省或市写起。', 'This names no single area. Begin with the province or city.')
const onRoster = rowError(
  'identityNumber',
  '该人员已在本平台名册中，应由所在支部登记外出，请跳过该行。',
  'This person is on the platform, so their own branch registers the absence. Skip this row.',
)
const hostedElsewhere = rowError(
  'branch',
  '已在其他支部登记流入，请原支部先登记离开。',
  'Another branch hosts this member. It must record the departure first.',
)
const stayEnded = rowWarning(
  null,
  '该流入登记已结束，不再导入。再次流入的，请由支部登记。',
  'This stay has ended and is not imported again. The branch registers a new arrival.',
)
const usedSince = { zh: '导入后已有办理或到会记录，予以保留。', en: 'A step or attendance was recorded after the import.' }

async function importRows(ctx: Context, { node, services }: ImportRun, rows: readonly GuestRow[], writes: boolean) {
  const [directory, areas] = [await loadDirectory(ctx, node), await loadAreaIndex()]
  const numbers = rows.map(({ person }) => person.identityNumber)
  const taken = await findRegisteredElsewhere(ctx, services.secrets, numbers)
  const ownBranch = isBranch(node) ? node : noBranch
  return mapInOrder(rows, async ({ branch: branchName, ...row }): Promise<RowResult<string>> => {
    if (taken === undefined) return failedRow(tooManyTaken)
    const branch = branchName === '' ? ownBranch : directory.find(branchName, 'branch', isBranch)
    if ('severity' in branch) return failedRow(branch)
    if (!isBranch(branch)) return failedRow(noBranch)
    const match = findDestination(areas, row.area, branch.county)
    const area = match && (await findAreaChoice(ctx, match.area.code))
    if (area === undefined) return failedRow(unknownArea)
    const [guest, display] = [
      { ...row, area },
      { branch: branch.name, area: area.name },
    ]
    const stay = await findExistingStay(ctx, services, branch, guest)
    if (stay === 'ELSEWHERE') return failedRow(hostedElsewhere)
    if (stay !== undefined) return { outcome: 'unchanged', display, problems: stay === 'ENDED' ? [stayEnded] : [] }
    if (taken.has(row.person.identityNumber)) return failedRow(onRoster)
    return { outcome: 'added', display, problems: [], ...(writes && { undo: await insertImportedGuest(ctx, services, branch, guest) }) }
  })
}

export const floatingInImport: ImportDefinition<GuestRow, string> = {
  format: () => floatingInFormat,
  preview: async (ctx, run, rows) => (await importRows(ctx, run, rows, false)).map(({ undo: _undo, ...result }) => result),
  apply: (ctx, run, rows) => importRows(ctx, run, rows, true),
  undo: (ctx, _run, caseIds) => mapInOrder(caseIds, async (id) => ((await deleteImportedGuest(ctx, id)) ? null : usedSince)),
}
