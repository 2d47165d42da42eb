/** Reads SRT and WebVTT files, and writes WebVTT. Only times and plain text are kept. */
import { isUtf8 } from 'node:buffer'
import { domainError } from '#platform'

/** Times are in seconds. */
export interface Cue {
  start: number
  end: number
  text: string
}

/** Subtitle tools on Chinese Windows save GBK or UTF-16. GB18030 includes GBK. */
function decode(file: Buffer): string {
  const mark = file.toString('hex', 0, 2)
  const encoding = mark === 'fffe' ? 'utf-16le' : mark === 'feff' ? 'utf-16be' : isUtf8(file) ? 'utf-8' : 'gb18030'
  return new TextDecoder(encoding).decode(file)
}

const time = String.raw`(?:(\d{1,2}):)?(\d{1,2}):(\d{1,2})(?:[,.:](\d{1,3}))?`
const timingPattern = new RegExp(String.raw`^\s*${time}\s*-+>\s*${time}(?:\s|$)`)
const toSeconds = ([hours = '0', minutes = '0', seconds = '0', fraction = '0']: (string | undefined)[]): number =>
  Number(hours) * 3600 + Number(minutes) * 60 + Number(`${seconds}.${fraction}`)

const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', nbsp: ' ' }

/** Removes the formatting tags of both formats, and the `{\an8}` codes that converted ASS files contain. */
const toPlainText = (line: string): string =>
  line
    .replaceAll(/<\/?(?:[biuvc]|font|ruby|rt|lang|\d[\d:.]*)(?:[ .][^<>]{0,200})?>|\{\\[^{}]{0,200}\}|\p{Cc}/giu, '')
    .replaceAll(/&(amp|lt|gt|nbsp);/g, (_, name: string) => entities[name] ?? '')
    .trim()

/**
 * @returns the cues in order of time
 * @throws DomainError FILE_NOT_READABLE, naming the line where possible
 */
export function parseCaptions(file: Buffer): Cue[] {
  const lines = decode(file).split(/\r\r\n|\r\n|\r|\n/)
  const cues: Cue[] = []
  let current: Cue | undefined
  // Input methods type full-width digits and punctuation.
  const timingAt = (index: number) => timingPattern.exec((lines[index] ?? '').slice(0, 200).normalize('NFKC'))
  for (const [index, line] of lines.entries()) {
    const timing = timingAt(index)
    if (timing !== null) cues.push((current = { start: toSeconds(timing.slice(1, 5)), end: toSeconds(timing.slice(5, 9)), text: '' }))
    if (timing === null ? /^[\s\d:,.]+-->/.test(line) : current !== undefined && current.end < current.start)
      throw domainError(
        'FILE_NOT_READABLE',
        `字幕第${index + 1}行的时间有误，应形如 00:01:02,500 --> 00:01:05,000，且结束不早于开始。`,
        `Line ${index + 1} has a wrong time. Write it like 00:01:02,500 --> 00:01:05,000, with the end after the start.`,
      )
    if (timing !== null || current === undefined) continue
    const isCueNumber = /^\s*\d+\s*$/.test(line) && timingAt(index + 1) !== null
    if (isCueNumber || (line.trim() === '' && current.text !== '')) current = undefined
    else current.text = `${current.text}\n${toPlainText(line)}`.trim()
  }
  const spoken = cues.filter(({ text }) => text !== '').toSorted((a, b) => a.start - b.start)
  if (spoken.length > 0) return spoken
  throw domainError(
    'FILE_NOT_READABLE',
    '文件中没有字幕，请上传SRT或WebVTT格式的字幕文件。',
    'The file has no captions. Upload an SRT or WebVTT file.',
  )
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
