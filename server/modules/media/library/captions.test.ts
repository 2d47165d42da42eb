import { expect, test } from 'vitest'
import { parseCaptions, shiftCues, toWebVtt } from './captions.ts'

const srt = '1\n00:00:01,000 --> 00:00:02,500\n防汛\n\n2\n00:01:03,000 --> 00:01:04,000\n110\nok\n'
const cues = [
  { start: 1, end: 2.5, text: '防汛' },
  { start: 63, end: 64, text: '110\nok' },
]
const [before = '', after = ''] = srt.split('防汛')

test.each([
  ['UTF-8', Buffer.from(srt)],
  ['UTF-8 with a byte order mark and CRLF', Buffer.from(`\ufeff${srt.replaceAll('\n', '\r\n')}`)],
  ['doubled carriage returns', Buffer.from(srt.replaceAll('\n', '\r\r\n'))],
  ['GBK', Buffer.concat([Buffer.from(before), Buffer.from('b7c0d1b4', 'hex'), Buffer.from(after)])],
  ['UTF-16', Buffer.from(`\ufeff${srt}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\ufeff${srt}`, 'utf16le').swap16()],
  ['no blank line between cues', Buffer.from(srt.replace('\n\n', '\n'))],
  ['full-width punctuation', Buffer.from(srt.replaceAll(':', '：').replaceAll(',', '，'))],
  ['formatting tags', Buffer.from(srt.replace('防汛', String.raw`{\an8}<font color="red"><b>防汛</b></font>`))],
  ['WebVTT', Buffer.from('WEBVTT\n\nNOTE 草稿\n\nb\n01:03.000 --> 01:04.000\n110\nok\n\na\n00:01.000 --> 00:02.5 line:0\n<v 甲>防汛')],
])('a file with %s gives the same cues', (_name, file) => {
  expect(parseCaptions(file)).toEqual(cues)
})

test.each([
  ['a wrong time', srt.replace('00:01:04,000', '64'), '第6行'],
  ['an end before the start', srt.replace('00:01:04', '00:00:04'), '第6行'],
  ['no cues', '[Script Info]', 'SRT或WebVTT'],
])('a file with %s is refused with the cause', (_name, text, cause) => {
  expect(() => parseCaptions(Buffer.from(text))).toThrow(
    expect.objectContaining({ sentence: expect.objectContaining({ zh: expect.stringContaining(cause) }) }),
  )
})

test('WebVTT output escapes markup, and drops the cues that were trimmed away', () => {
  const file = Buffer.from(srt.replace('ok', '<script>a & b</script>'))
  expect(toWebVtt(shiftCues(parseCaptions(file), -3))).toBe(
    'WEBVTT\n\n00:01:00.000 --> 00:01:01.000\n110\n&lt;script&gt;a &amp; b&lt;/script&gt;\n',
  )
})
