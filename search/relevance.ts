/** Tells an answer from a result that only shares the question's topic. */
import { listNamedSides, sideOf } from './bodies.ts'
import type { SearchDocument } from './document.ts'
import { normalize, toSearchText } from './normalize.ts'
import type { SearchQuery } from './query.ts'
import { isLocal, type ScoredDocument } from './rank.ts'
import { containsTerm } from './searchIndex.ts'

const number = '[\\d一二两三四五六七八九十百千万半]'

/** The kinds of fact that a question can ask for, and how a text states one. A question asks for the first kind that it matches. */
const facts: readonly { asks: RegExp; states: RegExp }[] = [
  {
    asks: /多少人|几个人|几人|几名|多少名|多少票|几票|(多少|几)个?(党员|村民|居民|代表|委员|户)/,
    states: new RegExp(`${number}[人名个票户]|分之|半数|一半|%`),
  },
  {
    asks: /多少钱|好多钱|几[块个]钱|多少元|(交|缴|补|发|领|拿|给|赔|贷|报销?)(多少|好多)(?![年天个次岁学])/,
    states: new RegExp(`${number}元|%|分之|免费|不收费|比例`),
  },
  { asks: /几次|多少次|几回/, states: /次|每[年月季]|定期|随时/ },
  { asks: /几岁|多少岁|多大(年纪|岁数|年龄)/, states: /岁|年龄|成年/ },
  {
    asks: /多久|多长时间|几天|多少天|(?<![好这那前了])几年|多少年|(?<![好这那前了])几个月/,
    states: new RegExp(`${number}个?(年|月|天|日|周|次|小时|分钟|工作|季度|学时)|每[年月季]|同届|当场|长期|定期|及时|随时`),
  },
  { asks: /(什么|哪些|啥|哪样)(材料|资料|证件)|带些?(什么|啥|哪)/, states: /材料|资料|身份证|户口簿|证明|申请书|凭据/ },
]

const findFactAsked = (question: string) => facts.find(({ asks }) => asks.test(question))

/** Beside a weight of 1 for the score. Fitted to the tuning sets of `npm run bench -- questions`. */
const weights = { phrases: 1.35, lead: 2.6, overview: -0.25, fact: 0.3 }
const maxLead = 0.3
/** A weaker result is no rival. */
const minRivalScore = 0.3
/** Only a question that is a title or an alias scores more. */
const exactScore = 1.1

/** Higher limits give fewer misleading answers, and show more right ones as related content. */
const limits = {
  confidence: 1.55,
  /** An office's text has no aliases, so a question in everyday words shares fewer phrases with it. */
  localConfidence: 1,
  coverage: 0.6,
  /** See `sharesOnlyAliases`. */
  aliasScore: 0.85,
  /** A guide answers a yes-or-no question only if it has nearly all of the words. */
  guideCoverage: 0.85,
}

/** Returns false if the question asks for a number, an amount, an age, a time or documents, and the text has none. */
function statesFactAsked({ text }: SearchQuery, document: SearchDocument): boolean {
  if (document.lacksFact === true) return false
  return findFactAsked(text)?.states.test(document.text.zh) ?? true
}

/** Returns true for a party rule if the question names only the villagers' committee, and so on. */
function isAboutOtherBody({ text }: SearchQuery, document: SearchDocument): boolean {
  const side = sideOf(document)
  const named = listNamedSides(text)
  if (side === undefined || named.length === 0 || named.includes(side)) return false
  return !listNamedSides([document.title.zh, ...(document.aliases ?? [])].join()).some((each) => named.includes(each))
}

/** The question is one of an answer's own wordings. */
const isExact = ({ document, score }: ScoredDocument): boolean => document.kind === 'answer' && score > exactScore

/** Returns false if the text that will be shown is about another body, or lacks the kind of fact that was asked for. */
export function mayAnswer(query: SearchQuery, match: ScoredDocument): boolean {
  const { document } = match
  // A page states its facts once it is opened.
  return isExact(match) || (!isAboutOtherBody(query, document) && (document.kind === 'function' || statesFactAsked(query, document)))
}

/** Returns the share of the question's pairs of neighbouring characters that the document has, from 0 to 1. Word order counts here. */
function phraseCoverageOf({ text }: SearchQuery, { document, coverage }: ScoredDocument): number {
  const pairs = Array.from(text.matchAll(/(?=(\p{Script=Han}{2}))/gu), ([, pair = '']) => pair)
  const content = [document.title.zh, document.text.zh, document.keywords ?? '', ...(document.aliases ?? [])].map(normalize).join()
  return pairs.length === 0 ? coverage : pairs.filter((pair) => content.includes(pair)).length / pairs.length
}

/** A few keywords ask for a topic, so the best match of the topic is their answer. */
const isSentence = ({ isQuestion, terms }: SearchQuery): boolean => isQuestion || terms.length > 3

/** 低保怎么办 names a service and asks nothing more, so its guide answers it better than an answer on one detail. */
const asksForGuide = ({ terms, isYesOrNo }: SearchQuery, { document }: ScoredDocument): boolean =>
  document.kind === 'service' && !isYesOrNo && terms.filter(({ variants }) => !variants.includes('办理')).length === 1

/** The question asks for a kind of fact, and a guide has answered with it, or the title of an answer asks for the same kind. */
function isWrittenForFact({ text }: SearchQuery, { kind, title }: SearchDocument): boolean {
  const asks = findFactAsked(text)?.asks
  return asks !== undefined && (kind === 'service' || asks.test(title.zh))
}

/**
 * Rates how likely a match is to answer the question, from its score, its lead and the question's phrases that it has.
 * @param rivalScore the best score of the other results; 0 if there is none
 * @returns about 0 to 3; `Infinity` for keywords, an exact title or alias, and a service's name
 */
export function confidenceOf(query: SearchQuery, match: ScoredDocument, rivalScore: number): number {
  const { document, score } = match
  if (!isSentence(query) || score > exactScore || asksForGuide(query, match)) return Infinity
  const lead = Math.min(maxLead, score - Math.max(minRivalScore, rivalScore))
  const form = document.isOverview ? weights.overview : isWrittenForFact(query, document) ? weights.fact : 0
  return score + weights.phrases * phraseCoverageOf(query, match) + weights.lead * lead + form
}

/** An answer has many aliases, and two of them can hold two unrelated keywords: 村主任电话 must not get the answer on privacy. */
const sharesOnlyAliases = ({ terms }: SearchQuery, { document, score }: ScoredDocument): boolean =>
  document.kind === 'answer' &&
  !isLocal(document) &&
  score < limits.aliasScore &&
  !terms.some((term) => !term.isOptional && containsTerm(toSearchText(`${document.title.zh} ${document.title.en}`), term))

/** Returns whether a match with this result of `confidenceOf` is shown as the answer. */
export function isConfident(query: SearchQuery, match: ScoredDocument, confidence: number): boolean {
  const { document, coverage } = match
  if (!isSentence(query) && sharesOnlyAliases(query, match)) return false
  const minCoverage = document.kind === 'service' && query.isYesOrNo ? limits.guideCoverage : limits.coverage
  return coverage >= minCoverage && confidence >= (isLocal(document) ? limits.localConfidence : limits.confidence)
}
