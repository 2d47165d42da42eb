/** Turns the texts of 奖惩情况 and 年度考核结果 into facts. Text that fits no structured fact is kept as a remark. */
import { compact, isBlank } from '#modules/administration/imports'
import { factForms } from '#procedures/intranet'
import { listDates } from '../datesInText.ts'
import { listSanctionMentions } from '../sanctionText.ts'
import { noneText, unknownText } from './content.ts'
import { type FactCollector, firstDayOf, undated } from './factCollector.ts'

/** Splits a text into sentences. A line break inside a sentence is only the editor's wrapping. */
const splitSentences = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .join('\n')
    .replaceAll(/(?<!处分)\n(?!\d{4}|\d[.、])|(?<=[、，,])\n/g, '')
    .split(/[。；;\n]/)
    .map((part) => part.trim())
    .filter((part) => !isBlank(part))

/** Public institutions say 合格 for 称职. */
const outcomes = new Map(
  Object.entries({
    EXCELLENT: ['优秀'],
    COMPETENT: ['称职', '合格'],
    BASIC: ['基本称职', '基本合格'],
    UNFIT: ['不称职', '不合格'],
    UNDETERMINED: ['不定等次', '未定等次', '不确定等次', '未确定等次', '不定等', '未定等'],
  }).flatMap(([outcome, labels]) => labels.map((label) => [label, outcome] as const)),
)
const assessmentToken = new RegExp(
  [
    String.raw`(?<first>(?:19|20)\d\d)(?:年?度?[至到~—–-]{1,2}(?<last>(?:19|20)\d\d))?`,
    String.raw`(?<label>${[...outcomes.keys()].join('|')})(?=等次|档次|\P{Script=Han}|$)`,
    String.raw`连续.年|其中|考核|结果|[等档]次|公务员|[确评]定|[年度和及均都被评定为是在中]|\p{P}`,
    '(?<other>.)',
  ].join('|'),
  'gu',
)

interface Rating {
  year: string
  /** Undefined for an exception that is not understood: 其中2024年未参加考核. */
  outcome: string | undefined
  /** It follows 其中, and so overrides the rating of a range of years. */
  isException: boolean
}

/** Pairs each outcome with the years before it, or in a bracket after it. An unknown word between them breaks the pair. */
function parseAssessments(sentence: string): { found: Rating[]; isComplete: boolean } {
  const found: Rating[] = []
  let isException = false
  let years: number[] = []
  let isComplete = true
  const text = compact(sentence).replaceAll(/(\p{Script=Han}{2,5})\((\d[\d年度、,至~—-]{3,40})\)/gu, '$2$1,')
  for (const { 0: token, groups: { first, last = first, label = '', other } = {} } of text.matchAll(assessmentToken)) {
    const outcome = outcomes.get(label)
    if (token === '其中') isException = true
    for (let year = Number(first); year <= Number(last); year++) years.push(year)
    if (outcome === undefined && other === undefined) continue
    if (outcome === undefined || years.length === 0) isComplete = false
    if (outcome !== undefined || isException) for (const year of new Set(years)) found.push({ year: String(year), outcome, isException })
    years = []
  }
  return { found, isComplete: isComplete && years.length === 0 && found.length > 0 }
}

/** Adds one fact per assessed year. */
export function addAssessments(collector: FactCollector, text: string): void {
  const ratings: Rating[] = []
  for (const sentence of splitSentences(text)) {
    const { found, isComplete } = parseAssessments(sentence)
    ratings.push(...found)
    if (isComplete) continue
    collector.add('REMARK', sentence, { about: 'ASSESSMENTS', text: sentence })
    collector.note(
      `“${sentence}”未能全部识别为年度和等次，未识别的部分不参与核对。请写成“2024年称职”。`,
      `Not all of “${sentence}” is read as years and ratings, and the rest is not checked. Write each rating as 2024年称职.`,
    )
  }
  for (const [year, all] of Map.groupBy(ratings, (rating) => rating.year)) {
    const exceptions = all.filter(({ isException }) => isException)
    const [outcome, another] = new Set((exceptions.length > 0 ? exceptions : all).flatMap((rating) => rating.outcome ?? []))
    if (outcome !== undefined && another === undefined)
      collector.add('ASSESSMENT', text, { of: 'YEAR', year, outcome }, { from: `${year}-12-31` })
    else
      collector.note(
        `${year}年的考核等次前后不一致，未导入。请每年只写一个等次。`,
        `The ratings for ${year} disagree and are left out. Give one rating per year.`,
      )
  }
  if (ratings.length > 0 && text.includes('合格')) collector.note('考核等次中的“合格”按“称职”记载。', '合格 in a rating is stored as 称职.')
}

/** A sanction without a month is dated the latest possible day. @returns whether the sentence gave any sanction */
function addSanctions(collector: FactCollector, sentence: string): boolean {
  const { facts, today } = collector
  const count = facts.length
  for (const { name, date, by } of listSanctionMentions(sentence)) {
    const day = firstDayOf(date)
    if (day === '' && (name === 'EXPULSION' || /解除|期已?满|已撤销/.test(sentence))) continue
    const from = day || (date !== '' && `${date}-12-31` < today ? `${date}-12-31` : today)
    const answers = { sanction: name, by: by || unknownText, formText: sentence, ...(day === '' && undated) }
    if (collector.tryAdd('SANCTION', answers, { from }) !== undefined) continue
    const { zh, en } = factForms.SANCTION['sanction']?.options?.[name] ?? { zh: name, en: name }
    collector.note(
      `“${sentence}”识别为${zh}处分（${day === '' ? '年月不详' : date}），请核对。`,
      `“${sentence}” is read as the sanction “${en}” (${day === '' ? 'month unknown' : date}). Check it.`,
    )
  }
  return facts.length > count
}

/** @returns whether the sentence names one reward with its date and the body that gave it */
function addReward(collector: FactCollector, sentence: string): boolean {
  const [first, second] = listDates(sentence)
  if (first?.start !== 0 || second !== undefined) return false
  const [, by, name] =
    /^[\s，,]*[经被](.{1,60}?)(?:批准[，,]?(?:获得?|受到?|授予|给予)?|评为|授予|给予)(.+)$/.exec(sentence.slice(first.end)) ?? []
  return collector.tryAdd('REWARD', { by, name }, { from: firstDayOf(first.date) }) === undefined
}

const censure = /处分|处罚|警告|记大?过|降[级职低]|撤|留党|开除|诫勉|批评|问责|责令|[免停]职|组织处理|立案/

/** Adds the rewards and sanctions. A stated 无 is kept too, because a blank field does not mean "none". */
export function addRewardsAndSanctions(collector: FactCollector, text: string): void {
  if (text.replace(/。$/, '') === noneText) collector.add('REMARK', text, { about: 'REWARDS', text: noneText })
  for (const sentence of splitSentences(text)) {
    const isCensure = censure.test(sentence)
    if (addSanctions(collector, sentence) || (!isCensure && addReward(collector, sentence))) continue
    collector.add('REMARK', sentence, { about: 'REWARDS', text: sentence })
    if (isCensure && !/^[无未没]/.test(sentence))
      collector.note(
        `“${sentence}”已照录原文，但不参与任用和晋升的核对。属处分或诫勉的，请在档案中补录。`,
        `“${sentence}” is kept as text, which the checks of appointments and promotions do not read. If it is a sanction or an admonition, enter it in the file.`,
      )
  }
}
