/** Imports the meetings that organisations held before they used the platform. */
import type { RowProblem } from '#contract/administration/imports'
import { kindsHeldAt } from '#contract/party-life/meetingLabels'
import { isCommittee } from '#contract/roles'
import { holdsMembers, type RosterMember, rosterOf } from '#modules/directory/members'
import { loadGoLiveDays } from '#modules/directory/organisations'
import {
  deleteImportedGathering,
  evaluateImportedGathering,
  findSameGathering,
  getRecordStartDays,
  type ImportedGathering,
  insertImportedGathering,
  wasImportCorrected,
} from '#modules/party-life/meetings'
import { type Context, type Node, sql } from '#platform'
import { hasLimitedAudience, kindsWithDuties } from '#rules'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { compact, normalizeName, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { failedRow, mapInOrder } from './activityCells.ts'
import { type MeetingRow, meetingsFormat } from './meetingsFormat.ts'
import { loadDirectory } from './postsPlaces.ts'

type Undo = { county: string; id: string }
type Plan = RowResult<never> & { toInsert?: [Node, ImportedGathering] }

const attendanceStates = [
  ['attendees', 'PRESENT_ONSITE'],
  ['onLeave', 'LEAVE'],
  ['absentees', 'ABSENT'],
] as const

/** A member whom the ledger does not name gets no row, so no absence is inferred. */
function matchNames({ names }: MeetingRow, roster: readonly RosterMember[], problems: RowProblem[]): ImportedGathering['attendance'] {
  const byName = Map.groupBy(roster, ({ name }) => normalizeName(name))
  const all = Object.values(names).flat()
  return attendanceStates.flatMap(([field, state]) => {
    const isClear = (name: string) =>
      [names[field], all].every((list) => list.filter((each) => each === name).length === byName.get(name)?.length)
    const listed = [...new Set(names[field])]
    const unclear = listed.filter((name) => !isClear(name)).join('、')
    if (unclear !== '')
      problems.push(
        rowWarning(
          field,
          `${unclear}：不在当日名册中、有同名党员或重复填写，不登记个人到会情况。`,
          `${unclear}: not on the roster of that day, ambiguous or repeated. No personal attendance is stored.`,
        ),
      )
    return listed
      .filter(isClear)
      .flatMap((name) => byName.get(name) ?? [])
      .map((member) => ({ ...member, state }))
  })
}

async function buildGathering(ctx: Context, organisation: Node, row: MeetingRow, problems: RowProblem[]): Promise<ImportedGathering> {
  const { branch: _branch, group, names, expected: stated, present, ...fields } = row
  const found =
    group === ''
      ? undefined
      : await ctx.find(sql<{ id: string }>`
    select id from organisations.organisation where parent_id = ${organisation.id} and kind = 'GROUP' and ${compact(group)} in (name, short_name)
    order by dissolved_on desc limit 1`)
  const lacksExpected = present !== undefined && stated === undefined
  const roster = lacksExpected || Object.values(names).flat().length > 0 ? await rosterOf(ctx, organisation, { day: row.heldOn }) : []
  const isForAll = !isCommittee(organisation) && !row.kinds.some(hasLimitedAudience)
  const expected =
    present === undefined ? 0 : (stated ?? Math.max(isForAll ? roster.length : 0, present + names.onLeave.length + names.absentees.length))
  if (lacksExpected)
    problems.push(
      rowWarning(
        'expected',
        `未填应到人数，按名册和名单计为${expected}人，请核对。`,
        `No number expected is given. The roster and names give ${expected}; check it.`,
      ),
    )
  const counts = { expected, present: present ?? 0, hasCounts: present === 0 || (present !== undefined && !lacksExpected) }
  return { ...fields, ...counts, groupId: found?.id ?? null, attendance: matchNames(row, roster, problems) }
}

/** A later meeting needs a record that a second person confirms; an import must not bypass that. */
async function findDayError(ctx: Context, organisation: Node, heldOn: string, goLiveOn: string | null): Promise<RowProblem | undefined> {
  if (goLiveOn === null || heldOn <= goLiveOn) return undefined
  const startedOn = (await getRecordStartDays(ctx, [organisation])).get(organisation.id)
  if (startedOn === undefined || heldOn <= startedOn) return undefined
  return rowError(
    'heldOn',
    `平台已于${goLiveOn}上线，此后的会议请由该党组织补录。`,
    `The platform went live on ${goLiveOn}. The organisation enters later meetings itself.`,
  )
}

async function planRow(ctx: Context, organisation: Node, row: MeetingRow, goLiveOn: string | null): Promise<Plan> {
  const { name } = organisation
  const aboveBranches = isCommittee(organisation)
  const mayHold = aboveBranches ? row.branch !== '' : kindsWithDuties.includes(organisation.kind)
  if (!mayHold) return failedRow(rowError('branch', '请填写召开会议的党支部。', 'Enter the branch that held the meeting.'))
  if (!row.kinds.every((kind) => kindsHeldAt({ aboveBranches }).includes(kind)))
    return failedRow(
      rowError(
        'kinds',
        `${name}不召开此类会议，请核对党支部和会议类型。`,
        `${name} holds no such meetings. Check the branch and the type.`,
      ),
    )
  const problems: RowProblem[] = []
  const gathering = await buildGathering(ctx, organisation, row, problems)
  const display = { branch: name, expected: `${gathering.expected || ''}`, present: `${row.present ?? ''}` }
  const same = await findSameGathering(ctx, organisation, gathering)
  if (same !== undefined) {
    const [zh, en] = [`当天已有同类会议“${same.title}”`, `“${same.title}” is already recorded for that day`]
    if (!row.kinds.every((kind) => same.kinds.includes(kind)))
      return failedRow(rowError('kinds', `${zh}，请去掉已有的类型。`, `${en}. Remove its types from this row.`))
    const isEqual = same.title === row.title && same.expected === gathering.expected && same.present === gathering.present
    return { outcome: 'unchanged', display, problems: isEqual ? [] : [rowWarning(null, `${zh}，保留原记录。`, `${en} and is kept.`)] }
  }
  if (await wasImportCorrected(ctx, organisation, gathering)) {
    const warning = rowWarning(
      null,
      '该会议此前已导入，其后已撤销或更正日期，不再导入。',
      'This meeting was imported before, and then voided or given another day. It is skipped.',
    )
    return { outcome: 'unchanged', display, problems: [warning] }
  }
  const dayError = await findDayError(ctx, organisation, row.heldOn, goLiveOn)
  if (dayError !== undefined) return failedRow(dayError)
  for (const { valid, sentence } of evaluateImportedGathering(organisation, gathering))
    if (!valid) problems.push(rowWarning('present', sentence.zh, sentence.en))
  return { outcome: 'added', display, problems, toInsert: [organisation, gathering] }
}

/** Plans each row only when it is asked for, so that it sees the rows stored before it. */
async function* planRows(ctx: Context, { node }: ImportRun, rows: readonly MeetingRow[]): AsyncGenerator<Plan> {
  const [directory, goLiveDayOf] = [await loadDirectory(ctx, node), await loadGoLiveDays(ctx)]
  for (const row of rows) {
    const organisation = row.branch === '' ? node : directory.find(row.branch, 'branch', ({ kind }) => holdsMembers(kind))
    yield 'severity' in organisation ? failedRow(organisation) : await planRow(ctx, organisation, row, goLiveDayOf(organisation))
  }
}

const usedSince = {
  zh: '该会议导入后已更正或登记了学习内容，予以保留。',
  en: 'The meeting was amended or given study items after the import.',
}

export const meetingsImport: ImportDefinition<MeetingRow, Undo> = {
  format: () => meetingsFormat,
  preview: (ctx, run, rows) => mapInOrder(planRows(ctx, run, rows), ({ toInsert: _toInsert, ...result }) => result),
  apply: (ctx, run, rows) =>
    mapInOrder(planRows(ctx, run, rows), async ({ toInsert, ...result }): Promise<RowResult<Undo>> =>
      toInsert === undefined
        ? result
        : { ...result, undo: { county: toInsert[0].county, id: await insertImportedGathering(ctx, ...toInsert) } },
    ),
  undo: (ctx, _run, rows) =>
    mapInOrder(rows, async ({ county, id }) => {
      const study = await ctx.find(sql`select from study.collective where county = ${county} and gathering_id = ${id}`)
      return study === undefined && (await deleteImportedGathering(ctx, county, id)) ? null : usedSince
    }),
}
