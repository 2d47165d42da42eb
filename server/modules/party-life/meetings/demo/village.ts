/** Builds the gatherings of 隔界村 from its own detailed texts. This quarter's general meeting has not been held yet. */
import { demoId } from '#modules/directory/organisations'
import { addDays, addMonths, dayOf, countRoster, evaluateVote } from '#rules'
import { monthsBack } from './calendar.ts'
import type { DemoAttendance, DemoBranch, DemoGathering, Kind } from './gathering.ts'
import { type GatheringScript, villageCommitteeMeetings, villageGeneralMeetings, villageThemes, villageYearly } from './villageTexts.ts'

const [evening, night] = ['19:30', '20:30']

/** Builds all gatherings of the village, oldest month first. */
export function villageGatherings(branch: DemoBranch, now: Date): DemoGathering[] {
  const today = dayOf(now)
  const upcoming = addDays(today, 2)
  const yesterday = addDays(today, -1)
  const thisMonth = `${today.slice(0, 7)}-01`
  const firstMonth = addMonths(thisMonth, -monthsBack)
  const months = Array.from({ length: monthsBack + 1 }, (_, m) => addMonths(firstMonth, m))
  const past = months.flatMap((month, m) => [
    ...(month === thisMonth
      ? []
      : [
          buildGathering(
            branch,
            ['COMMITTEE_MEETING'],
            pickScript(villageCommitteeMeetings, m),
            startTime(month, 5, night),
            m === 9 ? 'late' : 'held',
          ),
        ]),
    ...(month === `${upcoming.slice(0, 7)}-01`
      ? []
      : [buildGathering(branch, themeKinds(month), themeOf(month), startTime(month, 20, evening), 'held')]),
    ...buildGeneralMeetings(branch, month, today),
    ...(month.slice(5, 7) === '12' && month < thisMonth
      ? [
          buildGathering(
            branch,
            ['ORG_LIFE_MEETING', 'DEMOCRATIC_REVIEW'],
            pickScript(villageYearly),
            startTime(month, 10, evening),
            'held',
          ),
        ]
      : []),
  ])
  return [
    ...past.filter((gathering) => gathering.start.slice(0, 10) < yesterday),
    buildGathering(branch, ['COMMITTEE_MEETING'], pickScript(villageCommitteeMeetings), `${yesterday}T${night}:00+08:00`, 'toConfirm'),
    buildGathering(branch, themeKinds(upcoming), themeOf(upcoming), `${upcoming}T${evening}:00+08:00`, 'ahead'),
  ]
}

const startTime = (month: string, day: number, time: string) => `${addDays(month, day - 1)}T${time}:00+08:00`
function pickScript(list: readonly GatheringScript[], n = 0): GatheringScript {
  const script = list[n % list.length]
  if (script === undefined) throw new Error('the list of demo gathering texts is empty')
  return script
}
const themeOf = (day: string) => pickScript(villageThemes, Number(day.slice(5, 7)) - 1)
const themeKinds = (day: string): readonly Kind[] =>
  ['04', '07'].includes(day.slice(5, 7)) ? ['THEME_DAY', 'PARTY_LECTURE'] : ['THEME_DAY']
const quarterOf = (day: string) => Math.floor((Number(day.slice(5, 7)) - 1) / 3)

/** Builds the general meeting in the middle month of each past quarter. The latest one misses the quorum and is repeated a week later. */
function buildGeneralMeetings(branch: DemoBranch, month: string, today: string): DemoGathering[] {
  const thisQuarter = `${today.slice(0, 4)}-${String(quarterOf(today) * 3 + 1).padStart(2, '0')}-01`
  if (Number(month.slice(5, 7)) % 3 !== 2 || month >= thisQuarter) return []
  const script = pickScript(villageGeneralMeetings, quarterOf(month))
  const isRepeated = month >= addMonths(thisQuarter, -3)
  return [
    ...(isRepeated
      ? [
          buildGathering(
            branch,
            ['GENERAL_MEETING'],
            { ...script, minutes: '暴雨后多数党员在清理塌方，到会人数不够，不表决，改期再开。' },
            startTime(month, 12, evening),
            'few',
          ),
        ]
      : []),
    buildGathering(branch, ['GENERAL_MEETING'], script, startTime(month, isRepeated ? 19 : 12, evening), 'held'),
  ]
}

type Scenario = 'held' | 'late' | 'few' | 'toConfirm' | 'ahead'

function buildGathering(
  branch: DemoBranch,
  kinds: readonly Kind[],
  script: GatheringScript,
  start: string,
  scenario: Scenario,
): DemoGathering {
  const person = (name: string) => branch.people.find((one) => one.name === name)
  const expected = kinds.includes('COMMITTEE_MEETING') ? branch.committee : branch.people
  const roll = expected.map((one, n): DemoAttendance => {
    const reason = script.away.find(([name]) => name === one.name)?.[1]
    if (scenario === 'ahead') return { person: one, state: 'EXPECTED', reason: null }
    const leads = [branch.secretary.name, branch.recorder.name].includes(one.name)
    if (scenario === 'few' && !leads && n >= Math.floor((expected.length - 1) / 2) - 2)
      return { person: one, state: 'LEAVE', reason: 'WORK_DUTY' }
    if (reason !== undefined) return { person: one, state: 'LEAVE', reason }
    return { person: one, state: script.online.includes(one.name) ? 'PRESENT_ONLINE' : 'PRESENT_ONSITE', reason: null }
  })
  const who = kinds.includes('COMMITTEE_MEETING') ? 'BRANCH_COMMITTEE' : 'MEMBERS'
  const deciders = { on: start.slice(0, 10), at: branch.county, who } as const
  const counted = countRoster(roll.map(({ person: { hasVote }, state }) => ({ state, hasVote, expected: true })))
  const id = (what: string) => demoId('village', branch.id, start, what)
  const agenda = script.agenda.map(([title, note], n) => ({ id: id(`agenda ${n}`), title, note: scenario === 'ahead' ? '' : note }))
  const resolved =
    scenario === 'held' && script.resolved !== undefined && agenda[0] !== undefined
      ? [{ title: script.resolved, itemId: agenda[0].id }]
      : []
  return {
    branch,
    kinds,
    title: script.title,
    minutes: scenario === 'ahead' ? '' : script.minutes,
    start,
    lasts: kinds.includes('COMMITTEE_MEETING') ? 50 : 110,
    mode: kinds.includes('THEME_DAY') ? 'HYBRID' : 'ONSITE',
    place: '隔界村党员活动室',
    state: scenario === 'ahead' ? 'NOTIFIED' : scenario === 'toConfirm' ? 'DRAFT_MINUTES' : 'ARCHIVED',
    lateReason: scenario === 'late' ? '连续暴雨断电断网，纸质记录，通电后补录' : '',
    cancelReason: '',
    roll,
    agenda,
    speeches:
      scenario === 'ahead' || scenario === 'few'
        ? []
        : script.gists.flatMap(([name, gist]) => speechOf(person(name), gist, agenda[0]?.id ?? null)),
    resolutions: resolved.map(({ title, itemId }) => {
      const cast = { kind: 'ORDINARY', ballot: 'HANDS', agree: counted.presentVoting, against: 0, abstain: 0 } as const
      const vote = { ...cast, itemId, title, writtenOpinions: 0, papers: null }
      return { ...vote, ...evaluateVote(vote, counted, deciders) }
    }),
  }
}

const speechOf = (person: { memberId: string } | undefined, gist: string, itemId: string | null) =>
  person === undefined ? [] : [{ memberId: person.memberId, gist, itemId, proposal: false }]
