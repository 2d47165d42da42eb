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
    '代码应为3至40位小写字母、数字或短横线',
    'Code must be 3 to 40 lowercase letters, digits or hyphens',
  )
  check(item.name.zh.trim() !== '', 'name', '请输入事项名称', 'Enter the service name')
  check(Object.hasOwn(categories.words, item.category), 'category', '类别不存在', 'Category not found')
  check(item.matter !== 'DISCIPLINE', 'matter', '纪检监察机关不办理政务服务事项', 'The discipline office handles no service items')
  check(
    item.level !== 'VILLAGE' || item.type === 'PUBLIC_SERVICE',
    'level',
    '村级只能办理公共服务事项',
    'Villages can handle only public services',
  )
  check(basis.length > 0 && basis.every((law) => law.trim() !== ''), 'basis', '设立事项须有法律依据', 'A legal basis is required')
  for (const [n, { says, basis: law }] of conditions.entries())
    check(isInLegalBasis(law), 'conditions', `条件“${says.zh}”缺少法律依据`, `The condition “${says.en}” has no legal basis`, `${n}.basis`)
  for (const [n, { key, name, basis: law, heldBy, when }] of papers.entries()) {
    const checkEntry = (isValid: boolean, element: string, zh: string, en: string) =>
      check(isValid, 'papers', `材料“${name.zh}”${zh}`, `The document “${name.en}” ${en}`, `${n}.${element}`)
    checkEntry(isInLegalBasis(law), 'basis', '缺少法律依据', 'has no legal basis')
    checkEntry(!isCatchAll(name.zh), 'name', '属兜底条款，请逐项列明', 'is a catch-all; list each document')
    checkEntry(
      heldBy !== undefined || !(departmentDocuments.has(key) || departmentDocuments.has(name.zh)),
      'heldBy',
      '可由部门共享，不得要求提交',
      'is already on file and must not be requested',
    )
    checkEntry(
      when === undefined || Object.hasOwn(situations, when),
      'when',
      '的适用情形未列出',
      'depends on a situation that is not listed',
    )
    checkEntry(papers.filter((other) => other.key === key).length === 1, 'key', '重复', 'is listed twice')
  }
  check(Object.keys(situations).length <= maxSituations, 'situations', `情形最多${maxSituations}个`, `At most ${maxSituations} situations`)
  for (const [key, { zh, en }] of Object.entries(situations))
    check(
      papers.some(({ when }) => when === key),
      'situations',
      `情形“${zh}”未关联材料，请删除`,
      `No document depends on “${en}”; remove it`,
      key,
    )
  for (const [key, { words, type, between, options = {} }] of Object.entries(questions)) {
    const checkEntry = (isValid: boolean, zh: string, en: string) =>
      check(isValid, 'questions', `问题“${words.zh}”${zh}`, `The question “${words.en}” ${en}`, key)
    checkEntry(
      /^[a-z][a-zA-Z0-9]{0,39}$/.test(key) && !reservedKeys.has(key) && !(key in Object.prototype),
      `不能使用代码${key}`,
      `cannot have the key ${key}`,
    )
    checkEntry(type !== 'number' || between !== undefined, '须设置最小值和最大值', 'needs a minimum and maximum')
    checkEntry(!type.endsWith(' of') || Object.keys(options).length > 1, '至少需要两个选项', 'needs at least two options')
  }
  for (const [field, limit] of [
    ['statutory', statutory],
    ['promised', promised],
  ] as const)
    check(
      limit === undefined || (Number.isInteger(limit.n) && limit.n >= 1 && limit.n <= 366),
      field,
      '时限应为1至366的整数',
      'Time limit must be a whole number from 1 to 366',
    )
  const inDays = ({ n, unit }: Item['statutory']) => (unit === 'days' ? n : (n * 7) / 5)
  check(
    promised === undefined || inDays(promised) <= inDays(statutory),
    'promised',
    '承诺时限不能长于法定时限',
    'The promised limit is longer than the law allows',
  )
  check(promised !== undefined || links.length === 0, 'links', '即办件不能设置特殊环节', 'Immediate services cannot have special stages')
  check(
    promised !== undefined || !item.pays,
    'promised',
    '资金发放事项须双人办理，不能设为即办件',
    'Payments need two people and cannot be immediate',
  )
  check(
    !item.byPromise || (promised !== undefined && !item.pays),
    'byPromise',
    '即办件和资金发放事项不适用告知承诺',
    'Self-declaration does not apply to immediate services or payments',
  )
  check(
    fee === undefined || (isInLegalBasis(fee.basis) && Number.isInteger(fee.fen) && fee.fen > 0),
    'fee',
    '收费事项须填写金额和法律依据',
    'A fee needs an amount and a legal basis',
  )
  check(
    item.deliveries.length > 0 && new Set(item.deliveries).size === item.deliveries.length,
    'deliveries',
    '送达方式至少填写一种，且不可重复',
    'Enter at least one delivery method, without duplicates',
  )
  check(
    [trips.before, trips.now].every((n) => Number.isInteger(n) && n >= 0 && n <= 10),
    'trips',
    '跑动次数应为0至10的整数',
    'Trips must be a whole number from 0 to 10',
  )
  check(
    item.result?.validMonths !== 0,
    'result',
    '有效期至少1个月，长期有效请留空',
    'Validity must be at least 1 month; leave blank for no expiry',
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
      `问题“${question.words.zh}”与同属“一件事”的“${other.name.zh}”设置不一致，请一并修改`,
      `“${question.words.en}” differs in the bundled service “${other.name.en}”. Update both`,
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
