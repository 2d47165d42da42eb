/** Finds unlawful or unworkable requirements in a service item. Source: 行政许可法 16, 31, 58; 国务院令716号 7. */
import type { LocalizedText } from '#rules'
import { say } from '../engine/procedure.ts'
import { categories } from './catalogue/categories.ts'
import type { Item, Question } from './item.ts'
import { lifeEvents } from './lifeEvent.ts'

export interface ItemFinding {
  field: keyof Item
  /** For a list: the entry's index or key, and its element, such as `2.basis`. */
  at?: string
  says: LocalizedText
}

/** Field keys reserved for the standard forms (application.ts, service.ts, lifeEvent.ts, typoCorrection.ts). */
const reservedKeys = new Set(
  'applicant by proxy unproven official situations scans delivery address originals mandated lacking supplyBy promise life parts what reason where amount fits view doubt receiver tracking link until found supplied infant slip mended miswritten established ordered difference despite notBegun'.split(
    ' ',
  ),
)
/** Checks whether a document name is a catch-all, such as 其他相关材料. */
export const isCatchAll = (name: string): boolean => /其他.{0,8}(材料|证明|文件|资料)|(相关|有关)材料$|等材料$/.test(name)
const maxSituations = 5

/**
 * Validates a service item.
 * @param departmentDocuments keys and names of documents that a department already has, according to the rest of the catalogue
 */
export function lintItem(item: Item, departmentDocuments: ReadonlySet<string> = new Set()): ItemFinding[] {
  const findings: ItemFinding[] = []
  const check = (isValid: boolean, field: keyof Item, zh: string, en: string, at?: string) =>
    void (isValid || findings.push({ field, ...(at !== undefined && { at }), says: say(zh, en) }))
  const { basis, conditions, papers, situations = {}, questions = {}, statutory, promised, fee, trips, links = [] } = item
  const isInLegalBasis = (law: string) => basis.some((one) => one.split(' ')[0] === law.split(' ')[0])
  check(
    /^[a-z0-9][a-z0-9-]{2,39}$/.test(item.code),
    'code',
    '代码是3到40个小写字母、数字或短横',
    'A code has 3 to 40 small letters, digits or hyphens',
  )
  check(item.name.zh.trim() !== '', 'name', '请写事项名称', 'Give its name')
  check(Object.hasOwn(categories.words, item.category), 'category', '没有这个类别', 'There is no such category')
  check(item.matter !== 'DISCIPLINE', 'matter', '纪检监察机关不办理政务服务事项', 'The discipline office handles no service items')
  check(
    item.level !== 'VILLAGE' || item.type === 'PUBLIC_SERVICE',
    'level',
    '村级只能办理公共服务事项',
    'A village decides public services alone',
  )
  check(basis.length > 0 && basis.every((law) => law.trim() !== ''), 'basis', '没有法律依据的事项不能设立', 'No item without a legal basis')
  for (const [n, { says, basis: law }] of conditions.entries())
    check(isInLegalBasis(law), 'conditions', `条件“${says.zh}”没有法律依据`, `The condition “${says.en}” has no legal basis`, `${n}.basis`)
  for (const [n, { key, name, basis: law, heldBy, when }] of papers.entries()) {
    const checkEntry = (isValid: boolean, element: string, zh: string, en: string) =>
      check(isValid, 'papers', `材料“${name.zh}”${zh}`, `The paper “${name.en}” ${en}`, `${n}.${element}`)
    checkEntry(isInLegalBasis(law), 'basis', '没有法律依据', 'has no legal basis')
    checkEntry(!isCatchAll(name.zh), 'name', '是兜底条款，请逐项写明', 'is a catch-all; name each paper')
    checkEntry(
      heldBy !== undefined || !(departmentDocuments.has(key) || departmentDocuments.has(name.zh)),
      'heldBy',
      '部门已经掌握，不能再要',
      'is held by a department, and may not be asked for',
    )
    checkEntry(when === undefined || Object.hasOwn(situations, when), 'when', '的情形没有列出', 'depends on a situation that is not listed')
    checkEntry(papers.filter((other) => other.key === key).length === 1, 'key', '列了两次', 'is listed twice')
  }
  check(Object.keys(situations).length <= maxSituations, 'situations', `情形最多${maxSituations}个`, `At most ${maxSituations} situations`)
  for (const [key, { zh, en }] of Object.entries(situations))
    check(
      papers.some(({ when }) => when === key),
      'situations',
      `情形“${zh}”不影响材料，不用问`,
      `No paper depends on “${en}”; do not ask it`,
      key,
    )
  for (const [key, { words, type, between, options = {} }] of Object.entries(questions)) {
    const checkEntry = (isValid: boolean, zh: string, en: string) =>
      check(isValid, 'questions', `问题“${words.zh}”${zh}`, `The question “${words.en}” ${en}`, key)
    checkEntry(
      /^[a-z][a-zA-Z0-9]{0,39}$/.test(key) && !reservedKeys.has(key) && !(key in Object.prototype),
      `不能用代码${key}`,
      `cannot have the key ${key}`,
    )
    checkEntry(type !== 'number' || between !== undefined, '要写明最小和最大', 'needs its least and its most')
    checkEntry(!type.endsWith(' of') || Object.keys(options).length > 1, '至少要有两个选项', 'needs two choices at least')
  }
  for (const [field, limit] of [
    ['statutory', statutory],
    ['promised', promised],
  ] as const)
    check(
      limit === undefined || (Number.isInteger(limit.n) && limit.n >= 1 && limit.n <= 366),
      field,
      '时限是1到366的整数',
      'A limit is a whole number from 1 to 366',
    )
  const inDays = ({ n, unit }: Item['statutory']) => (unit === 'days' ? n : (n * 7) / 5)
  check(
    promised === undefined || inDays(promised) <= inDays(statutory),
    'promised',
    '承诺时限不能长于法定时限',
    'The promised limit is longer than the law allows',
  )
  check(promised !== undefined || links.length === 0, 'links', '即办件没有特殊环节', 'What is done on the spot has no special link')
  check(
    promised !== undefined || !item.pays,
    'promised',
    '发钱的事项要两个人办，不能即办',
    'Money takes two hands, and is not paid on the spot',
  )
  check(
    !item.byPromise || (promised !== undefined && !item.pays),
    'byPromise',
    '即办件和发钱的事项不用告知承诺',
    'Neither what is done on the spot nor money is granted on a promise',
  )
  check(
    fee === undefined || (isInLegalBasis(fee.basis) && Number.isInteger(fee.fen) && fee.fen > 0),
    'fee',
    '收费要有金额和法律依据',
    'A fee needs an amount and a legal basis',
  )
  check(
    item.deliveries.length > 0 && new Set(item.deliveries).size === item.deliveries.length,
    'deliveries',
    '至少要有一种送达方式，每种写一次',
    'Give at least one way of delivery, each once',
  )
  check(
    [trips.before, trips.now].every((n) => Number.isInteger(n) && n >= 0 && n <= 10),
    'trips',
    '跑动次数是0到10的整数',
    'Journeys are whole numbers from 0 to 10',
  )
  check(
    item.result?.validMonths !== 0,
    'result',
    '有效期至少1个月；长期有效的空着',
    'It is valid for a month at least; leave it empty where it has no end',
    'validMonths',
  )
  return findings
}

/**
 * Checks that items of the same life event accept the same answers to a shared question, because it is asked only once.
 * @param others the other items, with pending changes applied
 */
export function lintSharedQuestions({ code, questions = {} }: Item, others: readonly Item[]): ItemFinding[] {
  const siblings = others.filter(
    (other) => other.code !== code && lifeEvents.some(({ items }) => items.includes(code) && items.includes(other.code)),
  )
  const answerSignature = ({ type, options = {}, between, fractions, lies, telephone }: Question) =>
    JSON.stringify([type, Object.keys(options).toSorted(), between, fractions, lies, telephone])
  return Object.entries(questions).flatMap(([key, question]) => {
    const other = siblings.find((one) => answerSignature(one.questions?.[key] ?? question) !== answerSignature(question))
    if (other === undefined) return []
    const says = say(
      `问题“${question.words.zh}”在同一件事的“${other.name.zh}”里问法不同，请一起改`,
      `“${other.name.en}”, of the same thing in life, takes other answers to “${question.words.en}”; change both`,
    )
    return { field: 'questions', at: key, says }
  })
}

/** Returns the keys and names of documents that no item requests from the applicant, because a department already has them. */
export function findDepartmentDocuments(items: readonly Item[]): Set<string> {
  const papers = items.flatMap((item) => item.papers)
  const requestedKeys = new Set(papers.flatMap(({ key, heldBy }) => (heldBy === undefined ? [key] : [])))
  return new Set(papers.flatMap(({ key, name }) => (requestedKeys.has(key) ? [] : [key, name.zh])))
}
