/** Imports the members who are away (流出党员). */
import { areaNames } from '#modules/directory/areas'
import { rosterOf } from '#modules/directory/members'
import {
  type AbsenceUndo,
  deleteImportedAbsence,
  findExistingAbsence,
  type ImportedAbsence,
  insertImportedAbsence,
} from '#modules/party-life/floating'
import { type Context, sql } from '#platform'
import { dayOf } from '#rules'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { normalizeName, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { failedRow, mapInOrder } from './activityCells.ts'
import { findDestination, loadAreaIndex } from './floatingDestination.ts'
import { floatingFormat, type FloatingRow } from './floatingFormat.ts'
import { findRowMembers, type FoundMember } from './memberLookup.ts'

type Plan = RowResult<never> & { toInsert?: [absence: ImportedAbsence, destination: string] }

/** An import never changes a registration, because its steps, pass and letters depend on it. */
function compareWithStored(absence: ImportedAbsence, stored: ImportedAbsence): RowResult<never> {
  const { outOn } = stored
  if (outOn !== absence.outOn)
    return failedRow(
      rowError(
        'outOn',
        `已于${outOn}登记外出且未办结，请在该登记中修改。`,
        `Already registered as away since ${outOn}. Edit that registration.`,
      ),
    )
  const differs = (Object.keys(absence) as (keyof ImportedAbsence)[]).some((key) => absence[key] && absence[key] !== stored[key])
  const kept = rowWarning(
    null,
    '与已有的外出登记不同，保留原登记；如有变化，请在该登记中修改。',
    'The stored registration differs and is kept. Edit it on its own page.',
  )
  return { outcome: 'unchanged', problems: differs ? [kept] : [] }
}

async function planRow(
  ctx: Context,
  { county, id: memberId, branch }: FoundMember,
  row: FloatingRow,
  found: ReturnType<typeof findDestination>,
): Promise<Plan> {
  const { member: _member, destination: written, ...fields } = row
  if (found === undefined)
    return failedRow(
      rowError(
        'destination',
        `无法确定去向“${written}”，请从省或市写起，如广东省深圳市。`,
        `"${written}" names no single area. Begin with the province or city.`,
      ),
    )
  const roster = await rosterOf(ctx, branch)
  if (!roster.some((each) => each.memberId === memberId))
    return failedRow(
      rowError('name', '不是党籍正常的党员，不能登记外出，请跳过该行。', 'Only an active member can be registered as away. Skip this row.'),
    )
  if (
    (await ctx.find(sql`select from members.member where county = ${county} and id = ${memberId} and born_on > ${row.outOn}`)) !== undefined
  )
    return failedRow(rowError('outOn', '外出日期早于出生日期，请核对年份。', 'The departure is before the date of birth. Check the year.'))
  const contacts = roster.filter((each) => each.memberId !== memberId && normalizeName(each.name) === row.contactName)
  const contact = contacts.length === 1 ? contacts[0] : undefined
  const areaCode = found.area.code.slice(0, 6)
  const areaName = (await areaNames(ctx, [areaCode])).get(areaCode)
  const place = areaName === undefined ? written : found.rest
  const absence = { ...fields, county, memberId, areaCode, place, contactId: contact?.memberId ?? null, contactName: contact?.name ?? '' }
  const display = { branch: branch.name, destination: [areaName, place].filter(Boolean).join(' '), contactName: absence.contactName }
  const stored = await findExistingAbsence(ctx, absence)
  if (stored !== undefined) return { ...compareWithStored(absence, stored), display }
  const problems = [
    row.contactName !== '' && contact === undefined
      ? rowWarning(
          'contactName',
          `无法在本支部其他党员中确定“${row.contactName}”，请导入后指定联系人。`,
          `"${row.contactName}" is not exactly one other member of the branch. Assign the contact later.`,
        )
      : [],
    row.expectedBackOn !== null && row.expectedBackOn < dayOf(ctx.now)
      ? rowWarning(
          'expectedBackOn',
          '预计返回日期已过，仍按在外导入；已返回的请跳过该行。',
          'The expected return has passed. Skip the row if the member is back.',
        )
      : [],
  ].flat()
  return { outcome: 'added', display, problems, toInsert: [absence, `${display.destination} ${row.unit}`.trim()] }
}

/** Plans each row only when it is asked for, so that it sees the rows stored before it. */
async function* planRows(ctx: Context, run: ImportRun, rows: readonly FloatingRow[]): AsyncGenerator<Plan> {
  const members = await findRowMembers(
    ctx,
    run,
    rows.map(({ member }) => member),
  )
  const areas = await loadAreaIndex()
  for (const [index, row] of rows.entries()) {
    const member = members[index]
    if (member === undefined) throw new Error('a row has no lookup result')
    yield 'severity' in member ? failedRow(member) : await planRow(ctx, member, row, findDestination(areas, row.destination, member.county))
  }
}

const usedSince = { zh: '该登记导入后已修改或已有办理记录，予以保留。', en: 'The registration was edited or acted on after the import.' }

export const floatingImport: ImportDefinition<FloatingRow, AbsenceUndo> = {
  format: () => floatingFormat,
  preview: (ctx, run, rows) => mapInOrder(planRows(ctx, run, rows), ({ toInsert: _toInsert, ...result }) => result),
  apply: (ctx, run, rows) =>
    mapInOrder(planRows(ctx, run, rows), async ({ toInsert, ...result }): Promise<RowResult<AbsenceUndo>> =>
      toInsert === undefined ? result : { ...result, undo: await insertImportedAbsence(ctx, ...toInsert) },
    ),
  undo: (ctx, _run, rows) => mapInOrder(rows, async (row) => ((await deleteImportedAbsence(ctx, row)) ? null : usedSince)),
}
