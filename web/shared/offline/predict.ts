/**
 * Predicts a gathering's state after pending commands. It uses the server's merge logic, so the phone shows the user's changes instead of
 * the last fetched state.
 */
import type { z } from 'zod'
import * as meetings from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import * as attendance from '#contract/party-life/attendance'
import { type Fields, type Mark, merge, mergeMarks, type Seen } from '#contract/portal/merge'
import type { BodyIn } from '#contract/operation'
import { type Asker, gatheringMay, isPossible } from '#contract/steps'
import { documents } from '#contract/portal/sync'
import { defaultYearOfWork, isGatheringUpcoming } from '#rules'
import { dayOf } from '../dates.ts'
import type { PendingCommand } from './syncProtocol.ts'
import { withPlanDefaults, withRecordDefaults } from './defaults.ts'

export type GatheringDetail = z.output<typeof meetings.Gathering>
type Row = GatheringDetail['roster'][number]

/** The members to expect if a gathering starts before its roster has been fetched. */
export type ExpectedMembers = readonly { memberId: string; name: string; hasVote: boolean; probationary: boolean }[]

const isPresent = ({ state }: Row) => state === 'PRESENT_ONSITE' || state === 'PRESENT_ONLINE'

/** Placeholder results for a vote that has not been evaluated. */
const unevaluatedVote = { eligible: 0, present: 0, passed: false, sentence: { zh: '', en: '' }, ruleId: '', ruleVersion: '' }
let evaluate = (gathering: GatheringDetail): GatheringDetail => ({
  ...gathering,
  resolutions: gathering.resolutions.map((resolution) => ({ ...unevaluatedVote, ...resolution })),
})

/** Loads the quorum and vote rules. Until then, predictions contain vote counts but no verdicts. */
export async function loadVoteRules(): Promise<void> {
  evaluate = (await import('./votes.ts')).evaluateGathering
}

/** Replaces the roster. If attendance changed, the old verdicts are dropped, and recalculated only if the rules are loaded. */
function withRoster(gathering: GatheringDetail, roster: Row[]): GatheringDetail {
  const present = roster.filter((row) => row.expected && isPresent(row)).length
  const verdicts = present === gathering.present ? gathering.verdicts : []
  return evaluate({ ...gathering, roster, verdicts, expected: roster.filter((row) => row.expected).length, present })
}

function applyMarks(gathering: GatheringDetail, marks: readonly Mark[], by: Row['confirmedBy']): GatheringDetail {
  const last = new Map(marks.map((mark) => [mark.memberId, mark]))
  const roster = gathering.roster.map((row): Row => {
    const mark = last.get(row.memberId)
    if (mark === undefined) return row
    const { state, leaveReason = null, deviceAt } = mark
    return { ...row, state, leaveReason, deviceAt, confirmedBy: state === 'EXPECTED' ? null : by, confirmedAt: row.confirmedAt }
  })
  return withRoster(gathering, roster)
}

/** Builds a gathering that so far exists only on this device. */
function buildLocalGathering(command: PendingCommand, { county, organisationName, aboveBranches }: PredictionContext): GatheringDetail {
  const { organisationId = '', gatheringId = '' } = command.params
  const body = withPlanDefaults(command.body as BodyIn<typeof meetings.putGathering>)
  const kinds = body.segments.map(({ kind }) => kind)
  const { forYear = defaultYearOfWork(dayOf(new Date(body.plannedStart)), kinds, body.title) } = body
  return {
    id: gatheringId,
    county,
    organisationId,
    organisationName,
    aboveBranches,
    title: body.title,
    state: 'PLANNED',
    mode: body.mode,
    plannedStart: body.plannedStart,
    heldOn: null,
    forYear,
    place: body.place,
    segments: body.segments,
    expected: 0,
    present: 0,
    lateEntry: false,
    groupId: body.groupId,
    plannedEnd: body.plannedEnd,
    actualStart: null,
    actualEnd: null,
    hostId: body.hostId,
    hostName: '',
    recorderName: '',
    confirmedByName: '',
    roster: [],
    guests: body.guests,
    agenda: body.agenda,
    speeches: [],
    minutes: '',
    resolutions: [],
    verdicts: [],
    contributions: [],
    signatures: [],
    amendments: [],
    lateReason: '',
    cancelReason: '',
    putOff: null,
    digest: null,
    altered: false,
    files: [],
    version: 0,
    may: [],
    givenBack: false,
    confirmers: [],
  }
}

const initialRoster = (people: ExpectedMembers): Row[] =>
  people.map(({ memberId, name, hasVote, probationary }) => ({
    memberId,
    name,
    capacity: probationary ? 'PROBATIONARY' : 'MEMBER',
    hasVote,
    expected: true,
    state: 'EXPECTED',
    leaveReason: null,
    confirmedBy: null,
    deviceAt: null,
    confirmedAt: null,
    apart: null,
    coming: false,
  }))

/** Merges the fields of a plan or record command into the gathering. */
function mergeFields(gathering: GatheringDetail, command: PendingCommand): GatheringDetail {
  const content = documents[command.operation]?.content
  if (content === undefined) return gathering
  const sent: Fields =
    command.operation === recording.putRecord.id
      ? withRecordDefaults(command.body as BodyIn<typeof recording.putRecord>)
      : withPlanDefaults(command.body as BodyIn<typeof meetings.putGathering>)
  const { version: _version, sign: _sign, ...mine } = sent
  const { fields } = merge(command.base as Fields | undefined, mine, content(gathering))
  const { fileIds, ...merged } = fields
  // A file that the server does not list yet is a photo on this phone.
  const files = (fileIds as string[] | undefined)?.map(
    (fileId) => gathering.files.find((file) => file.fileId === fileId) ?? { fileId, name: '', mediaType: 'image/jpeg' },
  )
  return evaluate({ ...gathering, ...merged, files: files ?? gathering.files })
}

/** The data that a prediction needs besides the gathering. */
export interface PredictionContext {
  people: ExpectedMembers
  county: string
  organisationName: string
  aboveBranches: boolean
  /** The signed-in member. */
  me: { memberId: string; name: string } | undefined
  /** The user's current post, or undefined if there is none. */
  post: Pick<Asker, 'role' | 'isAtHome'> | undefined
}

type CommandEffect = (gathering: GatheringDetail, command: PendingCommand, context: PredictionContext) => GatheringDetail

const effects: Readonly<Record<string, CommandEffect>> = {
  [meetings.putGathering.id]: mergeFields,
  [meetings.notifyGathering.id]: (gathering) => (isPossible('notify', gathering.state) ? { ...gathering, state: 'NOTIFIED' } : gathering),
  [meetings.startGathering.id]: (gathering, command, { people }) => {
    if (!isPossible('start', gathering.state)) return gathering
    const { at } = command.body as { at: string }
    const begun: GatheringDetail = { ...gathering, state: 'IN_PROGRESS', actualStart: at }
    return withRoster(begun, gathering.roster.length > 0 ? gathering.roster : initialRoster(people))
  },
  [meetings.takeBackStart.id]: (gathering) => {
    const isMarked = gathering.roster.some((row) => isPresent(row) || row.state === 'ABSENT')
    return isPossible('takeBack', gathering.state) && !isMarked
      ? { ...gathering, state: 'NOTIFIED', actualStart: null, verdicts: [] }
      : gathering
  },
  [attendance.putAttendance.id]: (gathering, command) => {
    const { rows } = command.body as { rows: Mark[] }
    return applyMarks(gathering, mergeMarks(command.base as Seen[] | undefined, rows, gathering.roster).hold, 'RECORDER')
  },
  [attendance.signInToGathering.id]: (gathering, command) => {
    const { memberId = '' } = command.params
    const { how, deviceAt } = command.body as { how: string; deviceAt: string }
    const before = gathering.roster.find((row) => row.memberId === memberId)
    if (before === undefined || isPresent(before)) return gathering
    return applyMarks(gathering, [{ memberId, state: how === 'CODE' ? 'PRESENT_ONSITE' : 'PRESENT_ONLINE', deviceAt }], 'SELF')
  },
  [attendance.askLeave.id]: (gathering, command) => {
    const { memberId = '' } = command.params
    const { reason } = command.body as { reason: Row['leaveReason'] }
    const before = gathering.roster.find((row) => row.memberId === memberId)
    if (before === undefined || isPresent(before)) return gathering
    return applyMarks(gathering, [{ memberId, state: 'LEAVE', leaveReason: reason, deviceAt: command.deviceAt }], 'SELF')
  },
  [attendance.answerNotice.id]: (gathering, command) => {
    const { memberId = '' } = command.params
    if (!isGatheringUpcoming(gathering.state)) return gathering
    const roster = gathering.roster.map((row): Row =>
      row.memberId === memberId ? { ...row, state: 'EXPECTED', leaveReason: null, confirmedBy: null, coming: true } : row,
    )
    return withRoster(gathering, roster)
  },
  [attendance.putContribution.id]: (gathering, command, { me }) => {
    const { contributionId = '' } = command.params
    const { text, deviceAt: written } = command.body as { text: string; deviceAt: string }
    const deviceAt = new Date(Date.parse(written) + (command.offsetMs ?? 0)).toISOString()
    if (me === undefined || gathering.contributions.some(({ id }) => id === contributionId)) return gathering
    const contribution = { id: contributionId, ...me, text, file: null, deviceAt, receivedAt: deviceAt, counts: null, decidedByName: '' }
    return { ...gathering, contributions: [...gathering.contributions, contribution] }
  },
  [recording.putRecord.id]: (gathering, command) => ({
    ...mergeFields(gathering, command),
    hostName: gathering.roster.find(({ memberId }) => memberId === (command.body as { hostId: string }).hostId)?.name ?? '',
    state: gathering.state === 'IN_PROGRESS' ? 'DRAFT_MINUTES' : gathering.state,
    // The author cannot confirm the record. The server decides who can.
    recorderName: '',
    may: [],
    givenBack: false,
    confirmers: [],
  }),
}

export const isCommandForGathering = (command: PendingCommand, gatheringId: string): boolean =>
  command.params['gatheringId'] === gatheringId

/** Applies commands to a gathering in order. Returns undefined if it is unknown and none of the commands creates it. */
export function predictGathering(
  known: GatheringDetail | undefined,
  commands: readonly PendingCommand[],
  context: PredictionContext,
): GatheringDetail | undefined {
  let gathering = known
  for (const command of commands) {
    if (gathering === undefined && command.operation === meetings.putGathering.id) gathering = buildLocalGathering(command, context)
    else if (gathering !== undefined) gathering = effects[command.operation]?.(gathering, command, context) ?? gathering
  }
  if (gathering === undefined || commands.length === 0) return gathering
  const { me, post } = context
  const may =
    post === undefined ? [] : gatheringMay(gathering, { ...post, memberId: me?.memberId ?? null }, gathering.may.includes('confirm'))
  return { ...gathering, may }
}
