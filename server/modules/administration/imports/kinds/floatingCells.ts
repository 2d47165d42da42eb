/** Columns and cell checks that the ledgers of outgoing and incoming floating members share. */
import type { ImportField } from '../definition.ts'
import { parseYesNo } from '../spreadsheet/cells.ts'
import type { RowReader } from './activityCells.ts'
import { hasHappened } from './remarks.ts'

/** Lets an area also be split over three columns, as in 流向 above 省, 市 and 县. `field` then takes the province. */
export function withAreaParts(field: ImportField): ImportField[] {
  const { key, heading, synonyms = [] } = field
  const names = [heading.zh, ...synonyms].flatMap((name) => (name.endsWith('地') ? [name, name.slice(0, -1)] : name))
  const headingsOf = (levels: string) => names.flatMap((name) => levels.split(' ').map((level) => name + level))
  const part = (en: string, zh: string, otherLevels: string): ImportField => ({
    key: key + en,
    heading: { zh: `${heading.zh}（${zh}）`, en: `${heading.en} (${en.toLowerCase()})` },
    synonyms: headingsOf(`${zh} (${zh}) ${otherLevels}`),
    generated: true,
  })
  return [
    { ...field, synonyms: [...headingsOf('省 (省) 省份'), ...synonyms] },
    part('City', '市', '州 州市 市州 地市 城市'),
    part('County', '县', '区 区县 县区 县市区'),
  ]
}

/** Joins the columns of `withAreaParts`. A repeated name, as in 北京市 北京市 朝阳区, is left out. */
export function readArea(reader: RowReader, key: string): string {
  const first = reader.text(key, 120)
  const parts = [reader.text(`${key}City`, 40), reader.text(`${key}County`, 40)]
  return first + parts.filter((part) => part !== '市辖区' && !first.includes(part)).join('')
}

/** 返回深圳 is not a return home. */
export const returnedHome = /返乡|回乡|[返回](原籍|老家|家|本?村|流出地)|返回(?!\p{Script=Han})/u

/** Returns the key of a cell which says that the stay has ended: `ended` (yes or no), `status` or `note`. */
export function findEndedCell(reader: RowReader, word: RegExp, today: string): string | undefined {
  const answer = parseYesNo(reader.text('ended').replace(/^[是已].*/, '是'))
  if (answer === true) return 'ended'
  return ['ended', 'status', 'note'].find((key) => {
    const text = reader.text(key)
    const isAwayAgain = /外出|返岗|再次/.test(text.slice(text.search(word)).replaceAll(/[不未]再?外出/g, ''))
    return hasHappened(text, word, today) && !isAwayAgain
  })
}
