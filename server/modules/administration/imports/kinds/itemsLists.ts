/** Reads the cells of a service item that hold a list: documents, conditions and legal bases. */

const numbering = /(?<=^|[\s。，,;；])(\d{1,2})[.、．)）](?=(\d?))/g

/** Replaces numbering with line breaks. Before a digit it must fit the sequence, because 2.5寸 may be a decimal. */
function breakAtNumbers(text: string): string {
  const marks = Array.from(text.matchAll(numbering), ([, number, digit]) => ({ number: Number(number), isCertain: digit === '' }))
  if (!marks.some(({ isCertain }) => isCertain)) return text
  let [index, last] = [0, 0]
  return text.replaceAll(numbering, (mark) => {
    const { number = 0, isCertain = false } = marks[index++] ?? {}
    if (!isCertain && (number !== last + 1 || marks[index]?.number === number)) return mark
    last = number
    return '\n'
  })
}

/** Splits at line breaks, semicolons and numbering. If there are none and `atCommas` is set, splits at 、 outside brackets. */
export function splitList(text: string, atCommas: boolean): string[] {
  const parts = breakAtNumbers(text)
    .split(/[\n;；①-⑳]|(?<=^|[\s。，,;；])[(（]\d{1,2}[)）]/)
    .filter((part) => part.trim() !== '')
  const entries = atCommas && parts.length === 1 ? (parts[0] ?? '').split(/、(?![^(（]{0,500}[)）])/) : parts
  return [...new Set(entries.map((entry) => entry.trim().replace(/[。，,]$/, '')).filter((entry) => entry !== ''))]
}

const article = String.raw`第[^条\s]{1,8}条(?:第[^条款项\s]{1,5}[款项]){0,2}`
const details = String.raw`\s{0,9}([(（][^)）《]{0,100}[)）])?\s{0,9}(${article}(?:[、，,和及]${article}){0,30})?`
const plainTitle = String.raw`\p{Script=Han}{1,60}(?:法典?|条例|规定|细则|规则|规程|规范|决定|意见|通知|方案|清单)`
const documentNumber = String.raw`\p{Script=Han}{1,20}(?:[〔\[【(（]\d{4}[〕\]】)）]|令)第?\d{1,4}号`
const boundary = String.raw`[\s;；。，,、:：①-⑳]`
const citation = new RegExp(
  `《([^《》]+)》${details}|(?<=^|${boundary}|[》)）])(${documentNumber}|${plainTitle})${details}(?=$|《|${boundary})`,
  'gu',
)

/** Extracts titles, document numbers and articles. @returns as `unused` the other text, which is mostly the wording of an article */
export function parseBasis(cell: string): { basis: string[]; unused: string[] } {
  if (!/《[^《》]+》/.test(cell)) return { basis: splitList(cell, false), unused: [] }
  const text = breakAtNumbers(cell)
  const [basis, unused] = [new Set<string>(), [] as string[]]
  let [end, isQuoting] = [0, false]
  const skip = (part: string) => {
    if (!/\p{L}{2}/u.test(part)) return
    unused.push(part.trim())
    isQuoting = true
  }
  for (const match of text.matchAll(citation)) {
    const isMarked = match[1] !== undefined
    const [title = '', note = '', articles = ''] = match.slice(isMarked ? 1 : 4)
    skip(text.slice(end, match.index))
    end = match.index + match[0].length
    // The wording of an article can end like a title: 遵守防疫规定.
    const isWording =
      /应当|不得|必须|符合|违反|[依按]照|^本(法|条例|办法)/.test(title) || (isQuoting && articles === '' && !title.endsWith('号'))
    if (!isMarked && isWording) {
      skip(match[0])
      continue
    }
    const number = note.includes('号') ? note : ''
    if (number === '') skip(note)
    basis.add(`${title} ${number}${articles}`.trim())
    isQuoting = false
  }
  skip(text.slice(end))
  return { basis: [...basis], unused }
}
