/**
 * The elements (要素) of a service item, with their labels and formats. This table drives the workbook columns (itemSheet.ts), change
 * descriptions (itemDifference.ts) and the console's detail view, so a new property of `Item` needs one line here. Source: GB/T
 * 39554.2-2020.
 */
import { matters } from '#contract/directory/agencies'
import type { LocalizedText } from '#rules'
import { narrow } from '../engine/sheet.ts'
import { categories } from './catalogue/categories.ts'
import { deliveries, type Item, itemLevels, itemStatuses, itemTypes, type Limit, specialLinks } from './item.ts'

/** Formats a value (`says`) and parses it from the Chinese text (`read`). */
interface Kind {
  says: (value: never) => LocalizedText
  /** Returns undefined for invalid text. */
  read: (text: string) => unknown
  /** Describes the allowed cell values. */
  may: LocalizedText
}

export interface Element {
  /** The property path in the item or list entry, such as `fee.fen`. */
  key: string
  head: LocalizedText
  kind: Kind
  /** True: the cell is required. A group name such as `fee`: it is required if another cell of that group is filled in. */
  needed?: true | string
}

const both = (words: string | number): LocalizedText => ({ zh: String(words), en: String(words) })
const each = (all: readonly LocalizedText[], zh: string, en: string): LocalizedText => ({
  zh: all.map((one) => one.zh).join(zh),
  en: all.map((one) => one.en).join(en),
})
const linesIn = (text: string) => text.split('\n').flatMap((line) => line.trim() || [])
const numberIn = (text: string, form: RegExp) => (form.test(narrow(text)) ? Number(narrow(text)) : undefined)

const mostCharacters = 500
const text: Kind = {
  says: both,
  read: (said) => (said.length > mostCharacters ? undefined : said),
  may: { zh: `不超过${mostCharacters}个字`, en: `at most ${mostCharacters} characters` },
}
/** Bilingual text, with a second column for English. */
export const sentence: Kind = { ...text, says: (said: LocalizedText) => said }
const key: Kind = {
  says: both,
  read: (said) => (/^[a-z][a-z0-9-]{0,49}$/i.test(said) ? said : undefined),
  may: { zh: '字母开头，只用字母、数字和短横，不超过50个', en: 'at most 50 letters, digits and hyphens, a letter first' },
}
const lines: Kind = { says: (all: string[]) => both(all.join('\n')), read: linesIn, may: { zh: '一行一条', en: 'one on each line' } }
const whole: Kind = { says: both, read: (said) => numberIn(said, /^\d{1,4}$/), may: { zh: '整数', en: 'a whole number' } }
const yuan: Kind = {
  says: (fen: number) => both(fen / 100),
  read(said) {
    const amount = numberIn(said, /^\d{1,7}(\.\d{1,2})?$/)
    return amount === undefined ? undefined : Math.round(amount * 100)
  },
  may: { zh: '多少元，最多两位小数', en: 'yuan, with two decimals at most' },
}
/** A cell containing 否 is treated as empty (itemSheet.ts). */
export const flag: Kind = {
  says: () => ({ zh: '是', en: 'yes' }),
  read: (said) => said === '是' || undefined,
  may: { zh: '“是”，或者空着', en: '是, or nothing' },
}

export const limitInWords = ({ n, unit }: Limit): LocalizedText =>
  unit === 'days'
    ? { zh: `${n}日`, en: `${n} day${n === 1 ? '' : 's'}` }
    : { zh: `${n}个工作日`, en: `${n} working day${n === 1 ? '' : 's'}` }
const limit: Kind = {
  says: limitInWords,
  read(said) {
    const [, n, working] = /^(\d{1,3})个?(?:(工作日)|自然日|日|天)$/.exec(narrow(said)) ?? []
    return n === undefined ? undefined : { n: Number(n), unit: working === undefined ? 'days' : 'workingDays' }
  },
  may: { zh: '如“20个工作日”或“30日”', en: 'like 20个工作日 or 30日' },
}

function oneOf(words: Readonly<Record<string, LocalizedText>>): Kind {
  const all = Object.entries(words)
  return {
    says: (value: string) => words[value] ?? both(value),
    read: (said) => all.find(([value, { zh }]) => zh === said || value === said)?.[0],
    may: each(Object.values(words), '；', '; '),
  }
}
function someOf(words: Readonly<Record<string, LocalizedText>>): Kind {
  const one = oneOf(words)
  return {
    says: (values: never[]) => each(values.map(one.says), '、', ', '),
    read(said) {
      const values = linesIn(said.replaceAll(/[、,，;；]/g, '\n')).map(one.read)
      return values.includes(undefined) ? undefined : [...new Set(values)]
    },
    may: { zh: `${one.may.zh}（可以写几个，用顿号隔开）`, en: `${one.may.en} (one or several)` },
  }
}

const options: Kind = {
  says: (all: Record<string, LocalizedText>) =>
    both(
      Object.entries(all)
        .map(([value, { zh, en }]) => `${value}｜${zh}｜${en}`)
        .join('\n'),
    ),
  read(said) {
    const all = linesIn(said).map((line) => line.split(/[|｜]/).map((part) => part.trim()))
    const isRead = all.every(([value = '', zh, , more]) => /^[a-z0-9][\w-]{0,39}$/i.test(value) && zh && more === undefined)
    const read = Object.fromEntries(all.map(([value = '', zh, en]) => [value, { zh, en: en || zh }]))
    return isRead && Object.keys(read).length === all.length ? read : undefined
  },
  may: { zh: '一行一个，代码不重复：代码｜中文｜英文', en: 'one on each line, no code twice: code｜Chinese｜English' },
}
const between: Kind = {
  says: ([least, most]: [number, number]) => both(`${least}~${most}`),
  read(said) {
    const [least, most, ...more] = said.split(/[~～至到]/).map((part) => numberIn(part, /^-?\d{1,12}(\.\d{1,6})?$/))
    return least === undefined || most === undefined || least > most || more.length > 0 ? undefined : [least, most]
  },
  may: { zh: '如“1~30”', en: 'like 1~30' },
}
const answerTypes = oneOf({
  text: { zh: '文字', en: 'Text' },
  number: { zh: '数字', en: 'Number' },
  money: { zh: '金额', en: 'Money' },
  day: { zh: '日期', en: 'Day' },
  'yes/no': { zh: '是或否', en: 'Yes or no' },
  'one of': { zh: '单选', en: 'One of' },
  'some of': { zh: '多选', en: 'Some of' },
  account: { zh: '银行账号', en: 'Bank account' },
  person: { zh: '一个人', en: 'A person' },
})
const lies = oneOf({ ahead: { zh: '今天或以后', en: 'Today or later' }, back: { zh: '今天或以前', en: 'Today or earlier' } })

const element = (path: string, zh: string, en: string, kind: Kind, needed?: true | string): Element => ({
  key: path,
  head: { zh, en },
  kind,
  ...(needed === undefined ? {} : { needed }),
})

export const codeElement = element('code', '事项代码', 'Code', key, true)
export const versionElement = element('version', '版本（不要改）', 'Version', whole)

/** The sections of an item: its own properties and its four lists. In a list, the first element identifies the entry. */
export const parts = {
  item: {
    name: { zh: '事项', en: 'Item' },
    elements: [
      element('name', '事项名称', 'Name', sentence, true),
      element('status', '状态', 'Status', oneOf(itemStatuses.words), true),
      element('basicCode', '基本编码', 'Basic code', text),
      element('about', '事项说明', 'About', sentence, true),
      element('type', '事项类型', 'Type', oneOf(itemTypes.words), true),
      element('category', '分类', 'Category', oneOf(categories.words), true),
      element('matter', '主管领域', 'Matter', oneOf(matters.words), true),
      element('level', '行使层级', 'Level', oneOf(itemLevels.words), true),
      element('basis', '设定和实施依据', 'Legal basis', lines, true),
      element('statutory', '法定时限', 'Statutory limit', limit, true),
      element('promised', '承诺时限', 'Promised limit', limit),
      element('links', '特殊环节', 'Special links', someOf(specialLinks.words)),
      element('byPromise', '告知承诺', 'Granted on a promise', flag),
      element('pays', '发放钱款', 'Pays money', flag),
      element('fee.fen', '收费（元）', 'Fee (yuan)', yuan, 'fee'),
      element('fee.basis', '收费依据', 'Basis of the fee', text, 'fee'),
      element('fee.rates', '分档收费标准', 'Rates of the fee', text),
      element('result.name', '办理结果', 'Result', sentence, 'result'),
      element('result.key', '结果代码', 'Code of the result', key, 'result'),
      element('result.validMonths', '结果有效期（月）', 'Result is valid for (months)', whole),
      element('deliveries', '送达方式', 'Delivery', someOf(deliveries.words), true),
      element('trips.before', '过去跑县城次数', 'Trips to the county town before', whole, true),
      element('trips.now', '现在跑县城次数', 'Trips to the county town now', whole, true),
      element('example', '示例', 'Example', flag),
    ],
  },
  conditions: {
    name: { zh: '受理条件', en: 'Condition' },
    elements: [element('says', '条件', 'Condition', sentence, true), element('basis', '依据', 'Basis', text, true)],
  },
  situations: {
    name: { zh: '情形', en: 'Situation' },
    elements: [element('key', '情形代码', 'Code', key, true), element('says', '情形', 'Situation', sentence, true)],
  },
  papers: {
    name: { zh: '申请材料', en: 'Paper' },
    elements: [
      element('key', '材料代码', 'Code', key, true),
      element('name', '材料名称', 'Name', sentence, true),
      element('basis', '依据', 'Basis', text, true),
      element('heldBy', '已由哪个领域掌握（免交）', 'Held by', oneOf(matters.words)),
      element('when', '只在哪个情形要（情形代码）', 'Only in the situation', key),
      element('later', '可以容缺后补', 'May be brought later', flag),
      element('original', '要看原件', 'The original is seen', flag),
    ],
  },
  questions: {
    name: { zh: '表单问题', en: 'Question' },
    elements: [
      element('key', '问题代码', 'Code', key, true),
      element('words', '问题', 'Question', sentence, true),
      element('short', '简称', 'Short name', sentence),
      element('why', '为什么问', 'Why it is asked', sentence, true),
      element('type', '答案类型', 'Type of answer', answerTypes, true),
      element('options', '选项', 'Options', options),
      element('optional', '可以不填', 'Optional', flag),
      element('between', '数字范围', 'Range', between),
      element('fractions', '可以有小数', 'Fractions', flag),
      element('lies', '日期范围', 'The day lies', lies),
      element('telephone', '是电话号码', 'A telephone', flag),
    ],
  },
} as const satisfies Record<string, { name: LocalizedText; elements: readonly Element[] }>

export type Part = keyof typeof parts
export const partNames = Object.keys(parts) as [Part, ...Part[]]

/** Returns the entries of a section. The only entry of the `item` section is the item itself. */
export function entriesOf(item: Item, part: Part): readonly object[] {
  if (part === 'situations') return Object.entries(item.situations ?? {}).map(([code, says]) => ({ key: code, says }))
  if (part === 'questions') return Object.entries(item.questions ?? {}).map(([code, question]) => ({ key: code, ...question }))
  return part === 'item' ? [item] : item[part]
}

/** Formats one element of an entry. Returns undefined if it is empty. */
export function saidOf(entry: object, { key: path, kind }: Element): LocalizedText | undefined {
  const value = path.split('.').reduce<unknown>((at, name) => (at as Record<string, unknown> | undefined)?.[name], entry)
  const said = value === undefined ? undefined : kind.says(value as never)
  return said?.zh === '' ? undefined : said
}

/** Returns the display name of a list entry. */
export const nameOf = (entry: object, part: Part): LocalizedText =>
  parts[part].elements.flatMap((one) => (one.kind === sentence ? (saidOf(entry, one) ?? []) : []))[0] ?? both('')

export const inOneLine = ({ zh, en }: LocalizedText): LocalizedText => ({ zh: zh.replaceAll('\n', '；'), en: en.replaceAll('\n', '; ') })

/** Describes an entry's elements other than its name and code, one phrase each. */
export const factsOf = (entry: object, part: Part, { situations = {} }: Item): LocalizedText[] =>
  parts[part].elements.flatMap((one) => {
    const said = one.kind === sentence || one.key === 'key' ? undefined : saidOf(entry, one)
    if (said === undefined) return []
    if (one.kind === flag) return one.head
    const when = one.key === 'when' ? situations[said.zh] : undefined
    if (when !== undefined) return { zh: `只在这时要：${when.zh}`, en: `Only where: ${when.en}` }
    const { zh, en } = 'options' in entry && one.kind === options ? each(Object.values(entry.options as object), '、', ', ') : said
    return { zh: `${one.head.zh}：${zh}`, en: `${one.head.en}: ${en}` }
  })
