/** Finds the options in the text of a question, or in one cell. */
import { joinLines } from './syntax.ts'

interface Marker {
  /** 0 for A. */
  letter: number
  start: number
  end: number
  place: 'line' | 'spaced' | 'glued'
  /** Empty in `A 甲`. */
  delimiter: string
  isLowerCase: boolean
}

const markerPattern =
  /(?:[(（【[]|(?<![A-Za-z])|(?<=[a-z])(?=[B-J][.．、]))([A-KＡ-Ｋa-j])(?: ?([)）】\]][.．、]?|[.．、:：](?: ?\.(?=[\u4E00-\u9FFF]))?)|[,，-]?(?![A-Za-z]))/g

function listMarkers(text: string): Marker[] {
  return [...text.matchAll(markerPattern)].flatMap(({ 0: all, 1: letter = '', 2: delimiter = '', index }): Marker[] => {
    const before = text[index - 1] ?? '\n'
    const place = before === '\n' ? 'line' : /[\s|｜;；]/.test(before) ? 'spaced' : 'glued'
    if (delimiter === '' && !all.startsWith(letter)) return []
    // A key in brackets: it ends a sentence, or has spaces inside them.
    if (/^[(（].*[)）]$/.test(all) && /^(?:[。？，]|\n[(（]?A)/.test(text.slice(index + all.length, index + all.length + 3))) return []
    if (place === 'spaced' && /[(（]\s+$/.test(text.slice(Math.max(0, index - 9), index))) return []
    const code = letter.normalize('NFKC').toUpperCase().charCodeAt(0)
    return [{ letter: code - 65, start: index, end: index + all.length, place, delimiter, isLowerCase: /[a-j]/.test(letter) }]
  })
}

/** The lower the rank, the more a letter looks like the start of an option. */
const rankOf = ({ place, delimiter, isLowerCase }: Marker): number =>
  (delimiter === '' ? { line: 3, spaced: 6, glued: 8 } : { line: 0, spaced: 2, glued: 4 })[place] + (isLowerCase ? 1 : 0)

/** Checks whether a marker can start the next option. @param isInGap the letter after it clearly starts an option */
function canFollow(text: string, chosen: readonly Marker[], marker: Marker, isInGap: boolean): boolean {
  const [first, previous] = [chosen[0], chosen.at(-1)]
  if (first === undefined || previous === undefined || marker.start < first.end) return false
  if (marker.place === 'line' && marker.delimiter !== '') return !marker.isLowerCase || marker.letter === previous.letter + 1
  if (marker.isLowerCase !== first.isLowerCase) return false
  // In `A. B、C两类` the second letter is the text of the option.
  if (chosen.some(({ end }) => end <= marker.start && marker.start - end < 3 && text.slice(end, marker.start).trim() === '')) return false
  const isOnePerLine = chosen.length > 2 && chosen.every(({ place }) => place === 'line')
  if (marker.place === 'spaced' && marker.delimiter !== '') return true
  if (marker.letter !== previous.letter + 1 || marker.start < previous.end) return false
  if (isInGap || marker.place === 'line') return true
  if (marker.delimiter === '') {
    // In `A.甲 B.乙 C丙 D丁` the letters without a dot run on to D.
    const reachesD =
      marker.letter === 3 ||
      (marker.letter < 3 && /^[^\n]*[^\s和或与及] {0,20}\sD(?![A-Za-z])/.test(text.slice(marker.end, marker.end + 200)))
    return marker.place === 'spaced' && !isOnePerLine && (first.delimiter === '' || reachesD)
  }
  if (marker.delimiter === '、')
    return (
      previous.delimiter === '、' &&
      (previous.place === 'glued' || !(/[A-Z]/.test(text.charAt(marker.end)) || /[、素]/.test(text.charAt(marker.start - 1))))
    )
  return /^[.．]$/.test(marker.delimiter) || marker.delimiter.normalize('NFKC') === previous.delimiter.normalize('NFKC')
}

export interface SplitOptions {
  /** The text before option A, or all of it if there are fewer than two options. */
  before: string
  /** From A. A skipped letter has an empty text. */
  options: string[]
  /** A letter starts two options. */
  hasRepeat: boolean
}

/** Splits text such as `A.甲 B.乙`, in one or several lines and columns. A letter inside an option, as in 维生素B、C, stays there. */
export function splitOptions(text: string): SplitOptions {
  const markers = listMarkers(text).toSorted((a, b) => rankOf(a) - rankOf(b))
  // `A、B两地` is part of a sentence.
  const starts = markers.filter(
    (marker) => marker.letter === 0 && rankOf(marker) < 7 && (marker.place === 'line' || !text.startsWith('A、B', marker.start)),
  )
  const [best] = starts
  const second = markers.find(({ letter, start }) => letter === 1 && start > (best?.start ?? 0))
  // The stem may have a key or a unit （A） before the options.
  const first =
    best?.place === 'line' && best.start > 0
      ? best
      : starts.findLast((marker) => best && rankOf(marker) === rankOf(best) && marker.start < (second?.start ?? 0))
  const chosen = first === undefined ? [] : [first]
  for (let letter = 1; letter <= 10 && first !== undefined; letter++) {
    const isInGap = markers.some((marker) => marker.letter === letter + 1 && rankOf(marker) < 3)
    const next = markers.find((marker) => marker.letter === letter && canFollow(text, chosen, marker, isInGap))
    if (next !== undefined) chosen.push(next)
  }
  if (first === undefined || chosen.length < (rankOf(first) > 4 ? 3 : 2)) return { before: text, options: [], hasRepeat: false }
  const options = Array.from({ length: (chosen.at(-1)?.letter ?? 0) + 1 }, () => '')
  chosen.sort((a, b) => a.start - b.start)
  for (const [n, { letter, end }] of chosen.entries())
    options[letter] = joinLines(
      text
        .slice(end, chosen[n + 1]?.start)
        .trim()
        .split('\n'),
    )
  const hasRepeat = markers.some(
    (marker) =>
      marker.start > first.start &&
      !chosen.some(({ start, end }) => marker.start >= start && marker.start <= end + 1) &&
      (rankOf(marker) === 0 || (rankOf(marker) === 2 && marker.delimiter === first.delimiter && !/[A-J]/.test(text.charAt(marker.end)))),
  )
  return { before: text.slice(0, first.start).trim(), options, hasRepeat }
}

/** Reads a list as programs export it: `["甲","乙"]` or `['甲', '乙']`. */
export function parseList(text: string): string[] | undefined {
  if (!text.startsWith('[')) return undefined
  try {
    const items = JSON.parse(text.startsWith("['") ? text.replaceAll('"', String.raw`\"`).replaceAll("'", '"') : text) as unknown[]
    return items.every((item) => typeof item !== 'object') ? items.map((item) => String(item).trim()) : undefined
  } catch {
    return undefined
  }
}

/** Splits a cell that holds all options, with or without letters. @returns undefined if they cannot be told apart */
export function splitOptionCell(cell: string): string[] | undefined {
  const list = parseList(cell)
  if (list !== undefined) return list
  const text = cell.replaceAll(/\$;\$|<br ?\/?>/gi, '\n')
  const { before, options, hasRepeat } = splitOptions(text)
  // In `A类|B类` the letters belong to the options.
  if (before === '' && (new Set(options.map((option) => option.charAt(0))).size > 1 || !/^A\p{sc=Han}/u.test(text)))
    return hasRepeat ? undefined : options.map((option) => option.replace(/[|｜;；,，]{1,3}$/, '').trim())
  return [/\n/, /[|｜]/, /#{2,}/, /[;；]/]
    .map((separator) => text.split(separator).flatMap((part) => part.trim() || []))
    .find((parts) => parts.length > 1)
}
