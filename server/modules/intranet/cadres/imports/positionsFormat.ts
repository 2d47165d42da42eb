/** The columns of a table of units and positions (编制职数), and the parser of its rows. */
import { levels, personnelImportVariants, unitKinds } from '#contract/intranet/personnel'
import type { RowProblem } from '#contract/administration/imports'
import { compact, type ImportField, type ImportFormat, isBlank, matchOption, parseYesNo, rowError } from '#modules/administration/imports'
import { type Level, parseLevel, type Unit } from '../form/titles.ts'

/** A value is undefined if its cell is empty. A row without a position describes only its unit. */
export interface PositionRow {
  unit: string
  unitKind: Unit['kind'] | undefined
  unitLevel: Level | undefined
  establishment: number | undefined
  position: string | undefined
  level: Level | undefined
  places: number | undefined
  leads: boolean | undefined
  guarded: boolean | undefined
}

export const levelNames = levels.map((level) => levels.words[level].zh)

const fields: ImportField[] = [
  {
    key: 'unit',
    asShown: true,
    heading: { zh: '单位名称', en: 'Unit' },
    synonyms: ['单位', '机构名称', '部门'],
    required: true,
    hint: { zh: '名册按本表的先后顺序排列单位和职位', en: 'The roster follows the order of this table' },
  },
  {
    key: 'unitKind',
    heading: { zh: '单位类别', en: 'Kind of unit' },
    synonyms: ['单位性质', '机构类别', '机构性质'],
    options: unitKinds.map((kind) => unitKinds.words[kind].zh),
    whenAbsent: { zh: '按单位名称判断', en: 'it is derived from the name' },
  },
  {
    key: 'unitLevel',
    heading: { zh: '机构规格', en: 'Level of the unit' },
    synonyms: ['单位级别', '机构级别', '单位规格'],
    options: levelNames,
    whenAbsent: { zh: '按最高职位确定', en: 'it is that of the highest position' },
  },
  {
    key: 'establishment',
    heading: { zh: '编制数', en: 'Authorised staff' },
    synonyms: ['编制', '核定编制', '核定编制数', '行政编制', '编制总数', '人员编制'],
    hint: { zh: '每个单位填一次即可', en: 'Once per unit is enough' },
  },
  {
    key: 'position',
    asShown: true,
    heading: { zh: '职位名称', en: 'Position' },
    synonyms: ['职位', '职务', '职务名称', '领导职务', '岗位名称'],
    hint: { zh: '不含单位名称，如“副局长”', en: 'Without the name of the unit, such as 副局长' },
  },
  {
    key: 'level',
    heading: { zh: '职务层次', en: 'Level' },
    synonyms: ['职务级别', '级别', '层次'],
    options: levelNames,
    whenAbsent: { zh: '按职位名称和机构规格判断', en: 'it is derived from the name and the unit' },
  },
  {
    key: 'places',
    heading: { zh: '职数', en: 'Places' },
    synonyms: ['核定职数', '领导职数', '职位数', '名额'],
    whenAbsent: { zh: '每个职位按1名计', en: 'each position has one place' },
  },
  {
    key: 'leads',
    heading: { zh: '是否班子成员', en: 'Part of the leadership' },
    synonyms: ['班子成员', '领导成员', '是否领导成员'],
    options: ['是', '否'],
  },
  {
    key: 'guarded',
    heading: { zh: '是否回避岗位', en: 'Sensitive position' },
    synonyms: ['回避岗位'],
    options: ['是', '否'],
    hint: { zh: '组织、人事、纪检、监察、审计、财务岗位', en: 'Personnel, discipline, audit or finance work' },
  },
]

const kindSynonyms = {
  党委: 'PARTY',
  党群: 'PARTY',
  党群机关: 'PARTY',
  政府: 'GOVERNMENT',
  行政: 'GOVERNMENT',
  行政机关: 'GOVERNMENT',
  行政单位: 'GOVERNMENT',
  机关: 'GOVERNMENT',
  参公: 'GOVERNMENT',
  乡镇: 'TOWNSHIP',
  街道: 'TOWNSHIP',
  事业: 'INSTITUTION',
} as const

/** Reads a level. A unit's 乡科级 or 科级 is that of its head. */
export const parseLevelCell = (text: string): Level | undefined =>
  parseLevel(compact(text)) ??
  matchOption(text, levels, {
    乡科级: 'TOWNSHIP_CHIEF',
    科级: 'TOWNSHIP_CHIEF',
    县处级: 'COUNTY_CHIEF',
    处级: 'COUNTY_CHIEF',
    科员: 'STAFF',
    科员级: 'STAFF',
    办事员: 'STAFF',
    股级: 'STAFF',
    正股级: 'STAFF',
    副股级: 'STAFF',
  })

/** Returns a function that reads one optional cell, and adds an error to `problems` if it cannot. */
export const cellReader =
  (cells: Readonly<Record<string, string>>, problems: RowProblem[]) =>
  <Value>(key: string, parse: (text: string) => Value | undefined, zh: string, en: string): Value | undefined => {
    const text = cells[key] ?? ''
    const value = isBlank(text) ? undefined : parse(text)
    if (value === undefined && !isBlank(text))
      problems.push(rowError(key, `无法识别“${text}”，请填写${zh}。`, `“${text}” is not recognised. Enter ${en}.`))
    return value
  }

const wholeNumber = (min: number, max: number) => (text: string) => {
  const number = Number(/^(\d+)(\.0+)?[名人个]?$/.exec(compact(text))?.[1])
  return number >= min && number <= max ? number : undefined
}
const shortName = (text: string): string | undefined => {
  const name = text.replaceAll(/\s/g, '')
  return name.length <= 60 ? name : undefined
}

export const positionsFormat: ImportFormat<PositionRow> = {
  title: personnelImportVariants.words.positions,
  fields,
  keyOf: ({ unit, position = '' }) => `${unit} ${position}`,
  duplicateHint: { zh: '同名职位请合为一行，填写职数。', en: 'Write positions of one name in one row, with their number of places.' },
  parse({ cells }) {
    const problems: RowProblem[] = []
    const read = cellReader(cells, problems)
    const level = (key: string) => read(key, parseLevelCell, '“乡科级正职”“副科级”等', 'a level such as 乡科级正职 or 副科级')
    const unit = read('unit', shortName, '60字以内的名称', 'a name of at most 60 characters') ?? ''
    const position = read('position', shortName, '60字以内的名称', 'a name of at most 60 characters')
    const value: PositionRow = {
      unit,
      unitKind: read(
        'unitKind',
        (text) => matchOption(text, unitKinds, kindSynonyms),
        '党委机关、政府机关、乡镇或事业单位',
        '党委机关, 政府机关, 乡镇 or 事业单位',
      ),
      unitLevel: level('unitLevel'),
      establishment: read('establishment', wholeNumber(0, 100_000), '0至100000的整数', 'a whole number up to 100,000'),
      position: position !== unit && position?.startsWith(unit) ? position.slice(unit.length) : position,
      level: level('level'),
      places: read('places', wholeNumber(1, 1000), '1至1000的整数', 'a whole number from 1 to 1,000'),
      leads: read('leads', parseYesNo, '“是”或“否”', '是 or 否'),
      guarded: read('guarded', parseYesNo, '“是”或“否”', '是 or 否'),
    }
    if (isBlank(cells['unit'] ?? '')) problems.push(rowError('unit', '请填写单位名称。', 'Enter the name of the unit.'))
    const levelName = (key: Level | undefined) => key && levels.words[key].zh
    const yesNo = (is: boolean | undefined) => (is === undefined ? undefined : is ? '是' : '否')
    const shown = {
      ...value,
      unitKind: value.unitKind && unitKinds.words[value.unitKind].zh,
      unitLevel: levelName(value.unitLevel),
      level: levelName(value.level),
      leads: yesNo(value.leads),
      guarded: yesNo(value.guarded),
    }
    const display = Object.fromEntries(Object.entries(shown).flatMap(([key, text]) => (text === undefined ? [] : [[key, String(text)]])))
    return { value: problems.length === 0 ? value : undefined, display, problems }
  },
}
