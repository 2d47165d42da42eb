/**
 * Plausibility check of a meeting record before confirmation. The advice is shown only to the secretary. It is not scored, stored or
 * forwarded, and never blocks confirmation. Thresholds come from RECORD-CHECK.
 */
import { formatDayWithYear } from '../deadlines.ts'
import { cite } from '../cite.ts'
import { isLowAttendance } from './quorum.ts'
import { ruleInteger, nationalDefault, rule, type LocalizedText, type RuleContext } from '../rule.ts'

/** The fields of a record that are checked. Moments are ISO 8601. */
export interface RecordToCheck {
  now: string
  /** The meeting's date and county. */
  when: RuleContext
  plannedStart: string
  actualStart: string | null
  actualEnd: string | null
  place: string
  hostName: string
  hostSigned: boolean
  /** The names of the meeting's segments. */
  segments: readonly LocalizedText[]
  agenda: readonly { title: string; note: string }[]
  speeches: readonly { gist: string }[]
  minutes: string
  resolutions: number
  roster: readonly { name: string; state: string; expected: boolean }[]
  /** Names of members who contributed while travelling, and whose attendance is still undecided. */
  undecided: readonly string[]
}

/** Related data from the branch's other records. */
export interface RelatedRecords {
  /** Gatherings at the same time, with the members marked present at both. */
  overlaps: readonly { title: string; heldOn: string; names: readonly string[] }[]
  /** Earlier records, newest first. */
  texts: readonly { title: string; heldOn: string; text: string }[]
  /** Photos of this record that are also attached to another record. */
  photos: readonly { name: string; title: string; heldOn: string }[]
}

export interface Advice {
  about: 'TIMES' | 'OVERLAP' | 'TEXT' | 'PHOTO' | 'HEADS' | 'PARTS' | 'LINES'
  sentence: LocalizedText
  ruleId: string
}

const checkRuleId = 'RECORD-CHECK'
const minuteMilliseconds = 60_000
const hourMilliseconds = 3_600_000

/** Returns how many earlier records are compared. */
export const comparedRecordCount = (): number => ruleInteger(checkRuleId, 'earlierRecords', nationalDefault)

/** Lists possible mistakes in a record; empty if there are none. */
export function recordAdvice(record: RecordToCheck, related: RelatedRecords): Advice[] {
  return [
    ...checkTimes(record),
    ...checkOverlaps(related),
    ...checkCopiedText(record, related),
    ...checkReusedPhotos(related),
    ...checkAttendance(record),
    ...checkUndecidedAttendance(record),
    ...checkRequiredFields(record),
    ...checkAgendaItems(record),
  ].map(({ ruleId = checkRuleId, ...advice }) => ({ ...advice, ruleId }))
}

type PartialAdvice = Omit<Advice, 'ruleId'> & { ruleId?: string }

/** Returns the hour of a moment in Asia/Shanghai. */
const hourOf = (moment: string) => new Date(Date.parse(moment) + 8 * hourMilliseconds).getUTCHours()

function checkTimes({ now, plannedStart, actualStart, actualEnd }: RecordToCheck): PartialAdvice[] {
  if (actualStart === null || actualEnd === null) return []
  const found: LocalizedText[] = []
  const [start, end] = [Date.parse(actualStart), Date.parse(actualEnd)]
  const minutes = Math.round((end - start) / minuteMilliseconds)
  const [shortest, longest] = [
    ruleInteger(checkRuleId, 'shortestMinutes', nationalDefault),
    ruleInteger(checkRuleId, 'longestHours', nationalDefault),
  ]
  if (minutes < shortest) {
    found.push({ zh: `会议时长仅 ${minutes} 分钟，请核对。`, en: `The meeting lasted only ${minutes} minutes. Check the times.` })
  }
  if (minutes > longest * 60) {
    const hours = Math.round(minutes / 60)
    found.push({ zh: `会议时长达 ${hours} 小时，请核对。`, en: `The meeting lasted ${hours} hours. Check the times.` })
  }
  if (end > Date.parse(now)) {
    found.push({ zh: '结束时间晚于当前时间，请核对。', en: 'The end time is in the future. Check the times.' })
  }
  const hour = hourOf(actualStart)
  if (
    hour >= ruleInteger(checkRuleId, 'nightFromHour', nationalDefault) ||
    hour < ruleInteger(checkRuleId, 'nightUntilHour', nationalDefault)
  ) {
    found.push({ zh: `开始时间为夜间 ${hour} 时，请核对。`, en: `The meeting started at ${hour}:00 at night. Check the time.` })
  }
  const apart = Math.abs(start - Date.parse(plannedStart))
  if (apart > ruleInteger(checkRuleId, 'planDifferenceHours', nationalDefault) * hourMilliseconds) {
    found.push({
      zh: '召开日期与通知不一致，请核对。',
      en: 'The date differs from the notice. Check the date.',
    })
  }
  return found.map((sentence) => ({ about: 'TIMES' as const, sentence }))
}

/** Maximum number of names in one message. */
const maxNames = 5

/** Formats the first few names, followed by a count if there are more. */
function formatNames(names: readonly string[]): LocalizedText {
  const [few, rest] = [names.slice(0, maxNames), names.length - maxNames]
  return {
    zh: `${few.join('、')}${rest > 0 ? `等 ${names.length} 人` : ''}`,
    en: `${few.join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`,
  }
}

/** The recorder must decide whether a contribution sent on the way to the meeting counts as attendance. */
function checkUndecidedAttendance({ undecided }: RecordToCheck): PartialAdvice[] {
  if (undecided.length === 0) return []
  const { zh, en } = formatNames(undecided)
  return [
    {
      about: 'HEADS',
      sentence: {
        zh: `${zh}已远程发言，尚未认定是否到会，请核对考勤。`,
        en: `${en} contributed remotely. Decide whether this counts as attendance.`,
      },
    },
  ]
}

function checkOverlaps({ overlaps: others }: RelatedRecords): PartialAdvice[] {
  return others.map(({ title, heldOn, names }) => {
    const { zh, en } = formatNames(names)
    return {
      about: 'OVERLAP',
      sentence: {
        zh: `与“${title}”（${formatDayWithYear(heldOn).zh}）时间重叠，${zh}均登记为到会，请核对。`,
        en: `Overlaps with “${title}” (${heldOn}), with ${en} marked present at both.`,
      },
    }
  })
}

/** Keeps only letters and digits, so that spaces and punctuation do not affect the comparison. */
const normalizeText = (text: string) => text.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '')

/** Returns all substrings of three characters. */
function trigramsOf(text: string): Set<string> {
  const trigrams = new Set<string>()
  for (let at = 0; at + 3 <= text.length; at += 1) trigrams.add(text.slice(at, at + 3))
  return trigrams
}

/** Returns whether the Jaccard similarity of the two texts' trigrams is at least `percent`. */
function isSimilar(one: ReadonlySet<string>, other: string, percent: number): boolean {
  const trigrams = trigramsOf(other)
  const [few, many] = one.size < trigrams.size ? [one, trigrams] : [trigrams, one]
  if (few.size * 100 < many.size * percent) return false
  let shared = 0
  for (const trigram of few) if (many.has(trigram)) shared += 1
  return shared * 100 >= (one.size + trigrams.size - shared) * percent
}

/** Joins the minutes, agenda notes and speech summaries into one text. */
export const joinRecordText = ({ minutes, agenda, speeches }: Pick<RecordToCheck, 'minutes' | 'agenda' | 'speeches'>): string =>
  [minutes, ...agenda.map(({ note }) => note), ...speeches.map(({ gist }) => gist)].join('\n')

function checkCopiedText(record: RecordToCheck, { texts }: RelatedRecords): PartialAdvice[] {
  const own = normalizeText(joinRecordText(record))
  if (own.length < ruleInteger(checkRuleId, 'shortestText', nationalDefault)) return []
  const trigrams = trigramsOf(own)
  const percent = ruleInteger(checkRuleId, 'alikePercent', nationalDefault)
  const like = texts.find(({ text }) => isSimilar(trigrams, normalizeText(text), percent))
  if (like === undefined) return []
  const same = normalizeText(like.text) === own
  return [
    {
      about: 'TEXT',
      sentence: {
        zh: `内容与“${like.title}”（${formatDayWithYear(like.heldOn).zh}）${same ? '完全相同' : '高度相似'}，请核对。`,
        en: `The text is ${same ? 'the same as' : 'almost the same as'} “${like.title}” (${like.heldOn}). Please check.`,
      },
    },
  ]
}

function checkReusedPhotos({ photos }: RelatedRecords): PartialAdvice[] {
  return photos.map(({ name, title, heldOn }) => ({
    about: 'PHOTO',
    sentence: {
      zh: `附件“${name}”已用于“${title}”（${formatDayWithYear(heldOn).zh}），请核对。`,
      en: `“${name}” is already attached to “${title}” (${heldOn}). Please check.`,
    },
  }))
}

/** Low attendance among members without leave usually means that the roll call is incomplete. */
function checkAttendance({ roster }: RecordToCheck): PartialAdvice[] {
  const expected = roster.filter((row) => row.expected && row.state !== 'LEAVE' && row.state !== 'EXCUSED_LONG_TERM')
  const present = expected.filter(({ state }) => state.startsWith('PRESENT')).length
  if (!isLowAttendance({ eligible: expected.length, present })) return []
  return [
    {
      about: 'HEADS',
      sentence: {
        zh: `未请假的 ${expected.length} 人中仅 ${present} 人登记到会，请核对考勤。`,
        en: `Only ${present} of ${expected.length} members not on leave are marked present. Check attendance.`,
      },
    },
  ]
}

/** For each field required by MEET-RECORD, tests whether the record has it. */
const said: Record<string, (record: RecordToCheck) => boolean> = {
  time: ({ actualStart, actualEnd }) => actualStart !== null && actualEnd !== null,
  place: ({ place }) => place.trim() !== '',
  host: ({ hostName, hostSigned }) => hostName !== '' && hostSigned,
  'absent+reason': ({ roster }) => roster.every(({ state }) => state !== 'EXPECTED' && state !== 'ABSENT'),
  agenda: ({ agenda }) => agenda.some(({ title }) => title.trim() !== ''),
  speechGist: ({ speeches, agenda }) => speeches.length > 0 || agenda.some(({ note }) => note.trim() !== ''),
}

const missingFieldMessages: Record<string, (record: RecordToCheck) => LocalizedText> = {
  time: () => ({ zh: '未填写起止时间。', en: 'Start and end times are missing.' }),
  place: () => ({ zh: '未填写地点。', en: 'The venue is missing.' }),
  host: ({ hostName }) => ({
    zh: hostName === '' ? '未填写主持人。' : `主持人${hostName}尚未签名。`,
    en: hostName === '' ? 'The host is missing.' : `The host, ${hostName}, has not signed yet.`,
  }),
  'absent+reason': ({ roster }) => {
    const { zh, en } = formatNames(roster.filter(({ state }) => state === 'EXPECTED' || state === 'ABSENT').map(({ name }) => name))
    return { zh: `${zh}未到会且未注明原因。`, en: `${en}: absent with no reason given.` }
  },
  agenda: () => ({ zh: '未填写议题。', en: 'The agenda is missing.' }),
  speechGist: () => ({ zh: '未填写发言要点和不同意见。', en: 'Key remarks and dissenting views are missing.' }),
}

function checkRequiredFields(record: RecordToCheck): PartialAdvice[] {
  const { fields } = rule('MEET-RECORD', record.when).params
  const source = cite('MEET-RECORD', record.when)
  return (fields as string[]).flatMap((field): PartialAdvice[] => {
    const sentence = missingFieldMessages[field]?.(record)
    if (sentence === undefined || said[field]?.(record) === true) return []
    return [
      { about: 'PARTS', ruleId: 'MEET-RECORD', sentence: { zh: `${sentence.zh}（${source.zh}）`, en: `${sentence.en} (${source.en})` } },
    ]
  })
}

/** A combined gathering needs at least one agenda item per segment. */
function checkAgendaItems({ segments, agenda }: RecordToCheck): PartialAdvice[] {
  const items = agenda.filter(({ title, note }) => title.trim() !== '' || note.trim() !== '').length
  if (items >= segments.length || segments.length < 2) return []
  const [zh, en] = [segments.map((name) => name.zh).join('、'), segments.map((name) => name.en).join(', ')]
  return [
    {
      about: 'LINES',
      sentence: {
        zh: `合并召开${zh}，但议题仅 ${items} 项，请分别填写。`,
        en: `The meeting combines ${en} but has only ${items} agenda items. Add one for each type.`,
      },
    },
  ]
}

/**
 * Proposes an end time: the planned end, or else the start plus the usual duration, but no later than `now`.
 * @returns ISO 8601
 */
export function proposedEnd(start: string, plannedEnd: string | null, now: string): string {
  const from = Date.parse(start)
  const planned = plannedEnd === null ? 0 : Date.parse(plannedEnd)
  const usual = planned > from ? planned : from + ruleInteger(checkRuleId, 'usualMinutes', nationalDefault) * minuteMilliseconds
  // A meeting lasts at least one minute, even if it is recorded right after its start.
  return new Date(Math.max(Math.min(usual, Date.parse(now)), from + minuteMilliseconds)).toISOString()
}
