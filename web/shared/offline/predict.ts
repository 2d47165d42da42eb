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
import { isAhead } from '#rules'
import type { Waiting } from './exchange.ts'
import { planIn, recordIn } from './defaults.ts'

export type Whole = z.output<typeof meetings.Gathering>
type Row = Whole['roster'][number]

/** The members to expect if a gathering starts before its roster has been fetched. */
export type People = readonly { memberId: string; name: string; hasVote: boolean; probationary: boolean }[]

const isPresent = ({ state }: Row) => state === 'PRESENT_ONSITE' || state === 'PRESENT_ONLINE'

/** Placeholder results for a vote that has not been evaluated. */
const unjudged = { eligible: 0, present: 0, passed: false, sentence: { zh: '', en: '' }, ruleId: '', ruleVersion: '' }
let judged = (whole: Whole): Whole => ({ ...whole, resolutions: whole.resolutions.map((given) => ({ ...unjudged, ...given })) })

/** Loads the quorum and vote rules. Until then, predictions contain vote counts but no verdicts. */
export async function bringRules(): Promise<void> {
  judged = (await import('./votes.ts')).judged
}

/** Replaces the roster. If attendance changed, the old verdicts are dropped, and recalculated only if the rules are loaded. */
function withRoster(whole: Whole, roster: Row[]): Whole {
  const present = roster.filter((row) => row.expected && isPresent(row)).length
  const verdicts = present === whole.present ? whole.verdicts : []
  return judged({ ...whole, roster, verdicts, expected: roster.filter((row) => row.expected).length, present })
}

function marked(whole: Whole, marks: readonly Mark[], by: Row['confirmedBy']): Whole {
  const last = new Map(marks.map((mark) => [mark.memberId, mark]))
  const roster = whole.roster.map((row): Row => {
    const mark = last.get(row.memberId)
    if (mark === undefined) return row
    const { state, leaveReason = null, deviceAt } = mark
    return { ...row, state, leaveReason, deviceAt, confirmedBy: state === 'EXPECTED' ? null : by, confirmedAt: row.confirmedAt }
  })
  return withRoster(whole, roster)
}

/** Builds a gathering that so far exists only on this device. */
function planned(act: Waiting, { county, organisationName, aboveBranches }: Around): Whole {
  const { organisationId = '', gatheringId = '' } = act.params
  const body = planIn(act.body as BodyIn<typeof meetings.putGathering>)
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

const expectedOf = (people: People): Row[] =>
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
function written(whole: Whole, act: Waiting): Whole {
  const content = documents[act.operation]?.content
  if (content === undefined) return whole
  const sent: Fields =
    act.operation === recording.putRecord.id
      ? recordIn(act.body as BodyIn<typeof recording.putRecord>)
      : planIn(act.body as BodyIn<typeof meetings.putGathering>)
  const { version: _version, fileIds: _fileIds, sign: _sign, ...mine } = sent
  const { fields } = merge(act.base as Fields | undefined, mine, content(whole))
  return judged({ ...whole, ...fields })
}

/** The data that a prediction needs besides the gathering. */
export interface Around {
  people: People
  county: string
  organisationName: string
  aboveBranches: boolean
  /** The signed-in member. */
  me: { memberId: string; name: string } | undefined
  /** The user's current post, or undefined if there is none. */
  post: Pick<Asker, 'role' | 'isAtHome'> | undefined
}

type Apply = (whole: Whole, act: Waiting, around: Around) => Whole

const effects: Readonly<Record<string, Apply>> = {
  [meetings.putGathering.id]: written,
  [meetings.notifyGathering.id]: (whole) => (isPossible('notify', whole.state) ? { ...whole, state: 'NOTIFIED' } : whole),
  [meetings.startGathering.id]: (whole, act, { people }) => {
    if (!isPossible('start', whole.state)) return whole
    const { at } = act.body as { at: string }
    const begun: Whole = { ...whole, state: 'IN_PROGRESS', actualStart: at }
    return withRoster(begun, whole.roster.length > 0 ? whole.roster : expectedOf(people))
  },
  [meetings.takeBackStart.id]: (whole) => {
    const isMarked = whole.roster.some((row) => isPresent(row) || row.state === 'ABSENT')
    return isPossible('takeBack', whole.state) && !isMarked ? { ...whole, state: 'NOTIFIED', actualStart: null, verdicts: [] } : whole
  },
  [attendance.putAttendance.id]: (whole, act) => {
    const { rows } = act.body as { rows: Mark[] }
    return marked(whole, mergeMarks(act.base as Seen[] | undefined, rows, whole.roster).hold, 'RECORDER')
  },
  [attendance.signInToGathering.id]: (whole, act) => {
    const { memberId = '' } = act.params
    const { how, deviceAt } = act.body as { how: string; deviceAt: string }
    const before = whole.roster.find((row) => row.memberId === memberId)
    if (before === undefined || isPresent(before)) return whole
    return marked(whole, [{ memberId, state: how === 'CODE' ? 'PRESENT_ONSITE' : 'PRESENT_ONLINE', deviceAt }], 'SELF')
  },
  [attendance.askLeave.id]: (whole, act) => {
    const { memberId = '' } = act.params
    const { reason } = act.body as { reason: Row['leaveReason'] }
    const before = whole.roster.find((row) => row.memberId === memberId)
    if (before === undefined || isPresent(before)) return whole
    return marked(whole, [{ memberId, state: 'LEAVE', leaveReason: reason, deviceAt: act.deviceAt }], 'SELF')
  },
  [attendance.answerNotice.id]: (whole, act) => {
    const { memberId = '' } = act.params
    if (!isAhead(whole.state)) return whole
    const roster = whole.roster.map((row): Row =>
      row.memberId === memberId ? { ...row, state: 'EXPECTED', leaveReason: null, confirmedBy: null, coming: true } : row,
    )
    return withRoster(whole, roster)
  },
  [attendance.putContribution.id]: (whole, act, { me }) => {
    const { contributionId = '' } = act.params
    const { text, deviceAt } = act.body as { text: string; deviceAt: string }
    if (me === undefined || whole.contributions.some(({ id }) => id === contributionId)) return whole
    const said = { id: contributionId, ...me, text, file: null, deviceAt, receivedAt: deviceAt, counts: null, decidedByName: '' }
    return { ...whole, contributions: [...whole.contributions, said] }
  },
  [recording.putRecord.id]: (whole, act) => ({
    ...written(whole, act),
    hostName: whole.roster.find(({ memberId }) => memberId === (act.body as { hostId: string }).hostId)?.name ?? '',
    state: whole.state === 'IN_PROGRESS' ? 'DRAFT_MINUTES' : whole.state,
    // The author cannot confirm the record. The server decides who can.
    recorderName: '',
    may: [],
    givenBack: false,
    confirmers: [],
  }),
}

export const isAbout = (act: Waiting, gatheringId: string): boolean => act.params['gatheringId'] === gatheringId

/** Applies commands to a gathering in order. Returns undefined if it is unknown and none of the commands creates it. */
export function predict(known: Whole | undefined, acts: readonly Waiting[], around: Around): Whole | undefined {
  let whole = known
  for (const act of acts) {
    if (whole === undefined && act.operation === meetings.putGathering.id) whole = planned(act, around)
    else if (whole !== undefined) whole = effects[act.operation]?.(whole, act, around) ?? whole
  }
  if (whole === undefined || acts.length === 0) return whole
  const { me, post } = around
  const may = post === undefined ? [] : gatheringMay(whole, { ...post, memberId: me?.memberId ?? null }, whole.may.includes('confirm'))
  return { ...whole, may }
}
