/** Splits the headings of a form into names, times and units, and finds the column that a heading such as 其中：女 or 同比 depends on. */
import { type Measure, readMeasures, splitMeasures, standardNoun } from './measures.ts'
import { readTime, type TimeReading } from './periods.ts'

export interface Heading extends TimeReading {
  /** What is counted, from the top group down. */
  names: string[]
  /** The units of each header row, from the bottom up. */
  measures: Measure[][]
  /** What the lowest heading counts in, such as 人 for 人数; empty if it does not say. */
  nouns: string[]
  /** It says 其中, or names only an attribute. */
  isPart: boolean
  /** It names only a time or a comparison. */
  isNameless: boolean
  /** The column that it narrows or continues. */
  base?: number
}

/** Separates the header rows in `FormColumn.heading`. */
export const headingSeparator = ' / '

/** Checks for a name such as 女 or 35岁以下党员, which could describe any group of members. */
export const isAttribute = (name = ''): boolean =>
  /^(男|女|妇女|少数民族|正式|预备|青年|.{1,3}族|.{1,8}岁|研究生|大学|本科|[大中]专|[高初]中)/.test(name)

/** Checks for a group such as 性别, which only says what kind of attribute stands below it. */
export const isCategory = (name: string): boolean => /^按?(性别|年龄段?|民族|学历|(文化|受?教育)程度)(结构|构成|分[布组类]?)?$/.test(name)

export const isFiller = (name: string): boolean => /^(实际|完成|发生)?(总?[人次件个]?数量?|场次|[总金]?额|总量|[合小总]计)?$/.test(name)

/** @param label the cell below the heading that gives its unit */
export function readHeading(heading: string, label = ''): Heading {
  const parts = heading
    .split(headingSeparator)
    .map((part) => splitMeasures(part.normalize('NFKC').replace(/^(\d{1,2}[.、](?!\d)|[一二三四五六七八九十]、|\(\d{1,2}\))/, '')))
  const measures = [readMeasures(label), ...parts.map((part) => part.measures).toReversed()]
  const own = measures
    .slice(0, 2)
    .flat()
    .map(({ noun }) => noun)
  const reading = readTime(parts.map(({ rest }) => rest).join('|'), own.includes('%'))
  const words = reading.rest.split('|').flatMap((name) => name.replaceAll(/其中|情况|[:*]|\(\)/g, '').trim() || [])
  const names = words.filter((name, n) => !(isCategory(name) && isAttribute(words[n + 1])))
  const implied = /(人次|场次)数?$|([人次件])数$|(金额)$/
    .exec(names.at(-1) ?? '')
    ?.slice(1)
    .join('')
    .replace('金额', '元')
  const isBareAttribute = isAttribute(names[0]) && !names.join().includes('党员')
  return {
    ...reading,
    names,
    measures,
    nouns: own.length > 0 || implied === undefined ? own : [standardNoun(implied)],
    isPart: heading.includes('其中') || isBareAttribute,
    isNameless: names.every(isFiller) && (reading.time ?? reading.figure) !== undefined,
  }
}

/** Reads the headings from column A. @param first the first column to the right of the units' names */
export function readHeadings(texts: readonly string[], labels: readonly string[], first: number): Heading[] {
  const headings = texts.map((text, column) => readHeading(text, labels[column]))
  return headings.map((heading, column) => {
    const [group = '', narrowing] = texts[column]?.split('其中') ?? []
    function isBase({ isPart, names, figure }: Heading, n: number): boolean {
      if (heading.isNameless) return true
      if (!heading.isPart || isPart || /占比|比例|比重|率$/.test(names.join()) || (figure !== undefined && figure !== 'YEAR_EARLIER'))
        return false
      if (narrowing === undefined) return names.join().includes('党员') && !isAttribute(names[0])
      return (group === '' || group.endsWith(headingSeparator)) && texts[n]?.startsWith(group) === true
    }
    const base = headings.findLastIndex((other, n) => n >= first && n < column && isBase(other, n))
    return base < 0 ? heading : { ...heading, base }
  })
}
