/** Reads SRT and WebVTT files, and writes WebVTT. Only times and plain text are kept. */
import { DomainError, type LocalizedText } from '#platform'
import { decodeCaptions, toPlainText } from './captionText.ts'

/** Times are in seconds. */
export interface Cue {
  start: number
  end: number
  text: string
}

/** What can be wrong with a line. Each text continues "Line 6". */
const problems = {
  wrongTime: {
    zh: '的时间有误，该条字幕未使用。应形如 00:01:02,500 --> 00:01:05,000，且结束晚于开始。',
    en: 'has a wrong time, so its caption is not used. Write it like 00:01:02,500 --> 00:01:05,000, with the end after the start.',
  },
  late: {
    zh: '的字幕在片尾之后，不会显示。请确认字幕与本片对应。',
    en: 'starts after the end and is not shown. Check that the captions belong to this file.',
  },
  empty: { zh: '只有时间没有文字，未使用。', en: 'has a time but no text, and is not used.' },
  untimed: {
    zh: '的文字没有对应的时间，未使用。如需显示，请在上一行补上时间。',
    en: 'has no time and is not used. To show it, add a time on the line above.',
  },
  frames: {
    zh: '的时间以帧计，已按每秒25帧换算，请播放核对。',
    en: 'counts frames, which were read as 25 per second. Play the file to check.',
  },
  garbled: { zh: '有无法识别的字符，请核对后另存为UTF-8编码。', en: 'has an unreadable character. Correct it and save the file as UTF-8.' },
} satisfies Record<string, LocalizedText>
type Problem = keyof typeof problems
type Report = (problem: Problem, line: number) => void

const maxListedLines = 20

function describeProblem(problem: Problem, lines: readonly number[]): LocalizedText {
  const listed = lines.slice(0, maxListedLines)
  const [zh, en] = lines.length > listed.length ? [`等${lines.length}处`, ` (${lines.length} in all)`] : ['', '']
  return {
    zh: `字幕第${listed.join('、')}行${zh}${problems[problem].zh}`,
    en: `${lines.length === 1 ? 'Line' : 'Each of the lines'} ${listed.join(', ')}${en} ${problems[problem].en}`,
  }
}

const time = String.raw`(?:(\d{1,3}):)?(\d{1,2}):([0-5]?\d)(?:([,.:]) ?(\d{1,6}))?(?![\d:,.])`
/** The cue's number may stand before the times. Word turns the arrow's hyphens into a dash. */
const timingPattern = new RegExp(String.raw`^(?:\d+ )?${time} ?(?:[-–—]+ ?>|→) ?${time}`)
const brokenTimingPattern = /^-?\w{1,3}:[\w:,. ]*-->|^[\d:,. ]*--> ?\d+:|^\d+:\d+:\d+[,.]\d{3}/
const cueSettings = /\b(?:align|line|position|region|size|vertical|[XY][12]):\S+/g

const countsFrames = ([, , , separator, fraction]: (string | undefined)[]): boolean => separator === ':' && fraction?.length === 2

function toSeconds(parts: (string | undefined)[]): number {
  const [hours = '0', minutes = '0', seconds = '0', , fraction = '0'] = parts
  const rest = countsFrames(parts) ? Math.min(0.99, Number(fraction) / 25) : Number(`0.${fraction}`)
  return Math.round((Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds) + rest) * 1000) / 1000
}

/** Reads a line of times, with any text after them. @returns a cue of no length for broken times, and undefined for other lines */
function readTiming(line: string, onFrames: () => void): Cue | undefined {
  const spaced = line.replaceAll(/\s+/g, ' ')
  // Input methods type full-width digits and punctuation.
  const head = spaced.slice(0, 100).replaceAll(/[！-～]/g, (character) => character.normalize('NFKC'))
  const match = timingPattern.exec(head)
  if (match === null) return brokenTimingPattern.test(head) ? { start: 0, end: 0, text: '' } : undefined
  // "8:30→11:30" is a caption about opening hours.
  if (match[1] === undefined && match[5] === undefined && !head.includes('->')) return undefined
  const [start, end] = [match.slice(1, 6), match.slice(6, 11)]
  if (countsFrames(start)) onFrames()
  return { start: toSeconds(start), end: toSeconds(end), text: spaced.slice(match[0].length).replaceAll(cueSettings, '').trim() }
}

/** Gives each line of times the text below it. `line` counts from 1. */
function collectCues(content: string, report: Report): (Cue & { line: number })[] {
  const rows = content.split(/\r\r\n|\r\n|\r|\n/).flatMap((raw, index) => {
    const [text, line] = [raw.replaceAll(/[^\P{Cc}\t]/gu, '').trim(), index + 1]
    return text === '' ? [] : { text, line, timing: readTiming(text, () => report('frames', line)) }
  })
  const isWebVtt = rows[0]?.text.startsWith('WEBVTT') === true
  // Text that was copied from a page can have an empty line after every line.
  const step = rows.every(({ line }, index) => rows[index + 1]?.line !== line + 1) ? 2 : 1
  const isNumbered = rows[0]?.timing === undefined && !isWebVtt
  const cues: (Cue & { line: number })[] = []
  let current: Cue | 'comment' | undefined
  for (const [index, { text, line, timing }] of rows.entries()) {
    if (text.includes('\ufffd')) report('garbled', line)
    if (timing !== undefined) {
      cues.push({ ...timing, line })
      current = cues.at(-1)
      continue
    }
    const next = rows[index + 1]
    const startsBlock = line - (rows[index - 1]?.line ?? -step) > step
    const isNumber = /^[\d０-９]+[.、]?$/.test(text)
    const touchesNext = next?.line === line + step
    const isIdentifier = isNumber ? startsBlock || (touchesNext && isNumbered) : isWebVtt && startsBlock && touchesNext
    if (next?.timing !== undefined && isIdentifier) continue
    if (startsBlock && isWebVtt && /^(WEBVTT|NOTE|STYLE|REGION)\b/.test(text)) current = 'comment'
    else if (startsBlock && (current === 'comment' || current?.text !== '')) current = undefined
    if (current === undefined) report('untimed', line)
    else if (current !== 'comment') current.text += `\n${text}`
  }
  return cues.map((cue) => ({ ...cue, text: cue.text.split('\n').map(toPlainText).filter(Boolean).join('\n') }))
}

interface CaptionFile {
  /** In order of time. */
  cues: Cue[]
  /** Name every line that is unused or doubtful. */
  notices: LocalizedText[]
  /** Set if captions were left out for their wrong times. */
  timeError: DomainError | undefined
}

/**
 * Reads the usable cues of a file.
 * @param durationSeconds cues that start later are kept, because a trim can be undone, but get a notice
 * @throws DomainError FILE_NOT_READABLE if there is no usable cue
 */
export function readCaptionFile(file: Buffer, durationSeconds = Infinity): CaptionFile {
  const found = new Map<Problem, number[]>()
  const report: Report = (problem, line) => {
    if (!found.has(problem)) found.set(problem, [])
    found.get(problem)?.push(line)
  }
  const cues: Cue[] = []
  for (const { line, ...cue } of collectCues(decodeCaptions(file), report)) {
    if (cue.end <= cue.start) report('wrongTime', line)
    else if (cue.text === '') report('empty', line)
    else cues.push(cue)
    if (cue.start >= durationSeconds) report('late', line)
  }
  const refuse = (sentence: LocalizedText) => new DomainError('FILE_NOT_READABLE', { sentence })
  const wrongLines = found.get('wrongTime')
  const timeError = wrongLines && refuse(describeProblem('wrongTime', wrongLines))
  if (cues.length === 0)
    throw (
      timeError ??
      refuse({ zh: '文件中没有字幕，请上传SRT或WebVTT格式的字幕文件。', en: 'The file has no captions. Upload an SRT or WebVTT file.' })
    )
  const notices = [...found].map(([problem, lines]) => describeProblem(problem, lines))
  return { cues: cues.toSorted((a, b) => a.start - b.start), notices, timeError }
}

/** Reads a file whose times must all be right. @throws DomainError FILE_NOT_READABLE, naming the line where possible */
export function parseCaptions(file: Buffer): Cue[] {
  const { cues, timeError } = readCaptionFile(file)
  if (timeError !== undefined) throw timeError
  return cues
}

/** Moves cues by `seconds`. */
export const shiftCues = (cues: readonly Cue[], seconds: number): Cue[] =>
  cues.map(({ start, end, text }) => ({ start: start + seconds, end: end + seconds, text }))

const formatTime = (seconds: number): string => new Date(Math.round(Math.max(0, seconds) * 1000)).toISOString().slice(11, 23)

/** Writes the cues that end after time 0. Text is escaped, so it cannot contain markup. */
export function toWebVtt(cues: readonly Cue[]): string {
  const escape = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
  const blocks = cues
    .filter(({ end }) => end > 0)
    .map(({ start, end, text }) => `${formatTime(start)} --> ${formatTime(end)}\n${escape(text)}`)
  return `${['WEBVTT', ...blocks].join('\n\n')}\n`
}
