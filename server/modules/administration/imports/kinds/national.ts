/** The kind `national`: stores the roster of the national member system for the comparison (全国系统核对). It changes no member. */
import { maxComparedPeople, nationalItems } from '#contract/membership/national'
import { holdsMembers } from '#modules/directory/members'
import {
  assertComparable,
  hasNationalRoster,
  type NationalRow,
  restoreNationalRoster,
  rosterReaderHook,
  storeNationalRoster,
} from '#modules/membership/statistics'
import type { ImportDefinition } from '../definition.ts'
import { rowWarning } from '../spreadsheet/cells.ts'
import { fieldKeyOf, nationalFormat, parseNationalRow } from './nationalFormat.ts'
import { loadDirectory } from './postsPlaces.ts'

export const rosterReader = rosterReaderHook.implement({
  readCells(texts, today) {
    const cells = Object.fromEntries(nationalItems.map((item) => [fieldKeyOf(item), texts[item] ?? '']))
    const { sheet: _sheet, line: _line, ...read } = parseNationalRow({ sheet: '', line: 0, cells }, today).value
    return read
  },
  async loadBranchFinder(ctx, node) {
    const directory = await loadDirectory(ctx, node)
    return (name) => {
      const found = directory.find(name, 'branch', ({ kind }) => holdsMembers(kind))
      return 'severity' in found ? undefined : found.id
    }
  },
})

const replacedSince = { zh: '该名册已被删除，或被之后上传的名册替换。', en: 'The roster has been deleted, or replaced by a later upload.' }

/** A row's undo data is the id of the organisation that holds it. */
export const nationalImport: ImportDefinition<NationalRow, string> = {
  format: () => nationalFormat,
  // With half a roster stored, the other half would be reported as missing.
  batchSize: Infinity,
  maxRows: maxComparedPeople,
  authorize: (ctx, { node }) => assertComparable(ctx, node),
  async preview(ctx, { node }, rows) {
    const isReplacing = await hasNationalRoster(ctx, node)
    const warning = rowWarning(
      null,
      `本文件将替换“${node.name}”及其下级此前上传的全部名册，请确认文件完整。`,
      `This file replaces every roster uploaded at or below ${node.name}. Check that it is complete.`,
    )
    return rows.map((_, index) => ({ outcome: 'added', problems: isReplacing && index === 0 ? [warning] : [] }))
  },
  async apply(ctx, { services, node, id }, rows) {
    return (await storeNationalRoster(ctx, services, node, rows, id)).map((undo) => ({ outcome: 'added', problems: [], undo }))
  },
  finish: (_ctx, { node }) =>
    Promise.resolve({
      message: {
        zh: '党员信息未改动，请在“全国系统核对”中查看差异。',
        en: 'No member was changed. See the differences under National roster.',
      },
      href: `/console/o/${node.id}/national`,
    }),
  async undo(ctx, { node, id }, holderIds) {
    const restored = await restoreNationalRoster(ctx, node, id)
    return holderIds.map((holderId) => (restored.has(holderId) ? null : replacedSince))
  },
}
