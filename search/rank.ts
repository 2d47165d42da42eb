/** Ranks documents by how much of the question they contain (recall), and how much of their title the question contains (precision). */
import type { SearchKind } from '#contract/data/search'
import type { SearchDocument } from './document.ts'
import { kindsWithExcerpt } from './excerpt.ts'
import { parseQuery, type SearchQuery, type SearchTerm } from './query.ts'
import { containsTerm, type IndexEntry, type SearchIndex } from './searchIndex.ts'

export interface ScoreOptions {
  filter?: (document: SearchDocument) => boolean
}

export interface ScoredDocument {
  document: SearchDocument
  /** About 1 if the question has the same words as a title; more for the exact title. */
  score: number
  /** The share of the question's required words that the document has, by weight. 1 for an exact title or alias. */
  coverage: number
}

type Match = Omit<ScoredDocument, 'document'>

const fullMatch = (score: number): Match => ({ score, coverage: 1 })

const kindWeights: Record<SearchKind, number> = {
  figure: 1,
  answer: 1,
  service: 1,
  function: 0.92,
  document: 1.05,
  rule: 0.8,
  notice: 0.8,
  course: 0.75,
  news: 0.75,
  manual: 0.75,
}
const directAnswers: ReadonlySet<SearchKind> = new Set(['answer', 'service', 'document'])
/** Every guide states these, so a question for one of them matches the service item. */
const guideFacts = '申请 材料 条件 流程 收费 多少钱 每月 每年 多久 什么时候'

/** Tuned with `npm run bench -- questions`. A word counts 1 in the title or alias that matches best. */
const weights = {
  exactTitle: 1.6,
  /** It rises towards `exactTitle` with the share of the title. */
  partOfTitle: 1.1,
  exactAlias: 1.15,
  localText: 0.95,
  otherSubject: 0.7,
  guideFact: 0.95,
  /** An answer must say what was asked, so its text counts more than a word from another of its aliases. */
  answerText: 0.85,
  answerAlias: 0.68,
  otherAlias: 0.85,
  text: 0.6,
  partialWord: 0.75,
  singleCharacter: 0.7,
  optionalWord: 0.6,
  precision: 0.28,
  /** See `isIndirect`. */
  indirectAnswer: 0.88,
  /** Below this score, a document is a result only if it has every word. */
  minScore: 0.5,
  /** For an answer or guide whose title has a listed word of the question, such as 低保. It is then shown as related. */
  minTopicScore: 0.38,
  minLocalScore: 0.2,
}
/** Only this many documents are scored in full, and those with the exact title or alias. */
const maxCandidates = 40
/** Results must reach this share of the best score. */
const minShareOfBest = 0.4

const sum = <T>(items: readonly T[], valueOf: (item: T) => number): number => items.reduce((total, item) => total + valueOf(item), 0)

type Weigh = (term: SearchTerm) => number

/** Weighs a word by its inverse document frequency. Single characters and optional words count less. */
function createWeigh(indexes: readonly SearchIndex[]): Weigh {
  const total = sum(indexes, ({ entries }) => entries.length)
  const idfs = new Map<string, number>()
  const countOf = (variants: readonly string[]) => sum(indexes, ({ find }) => find({ variants }).length)
  const idfOf = (count: number) => Math.log(1 + (total + 100) / (2 + count))
  function rarityOf({ variants, characters }: SearchTerm): number {
    const count = countOf(variants)
    if (count > 0 || characters.length === 0) return idfOf(count)
    // No document has 交上去, yet it says no more than 交.
    return Math.min(idfOf(0), weights.singleCharacter * sum(characters, (character) => idfOf(countOf([character]))))
  }
  return (term) => {
    const idf = idfs.get(term.text) ?? rarityOf(term)
    idfs.set(term.text, idf)
    return idf * (term.isOptional ? weights.optionalWord : term.text.length === 1 ? weights.singleCharacter : 1)
  }
}

/** Returns 1 for the word or a synonym, and less for some of its characters: 迁过去 shares one with 迁移. */
function similarity(text: string, term: SearchTerm): number {
  if (containsTerm(text, term)) return 1
  return (weights.partialWord * sum(term.characters, (character) => Number(text.includes(character)))) / (term.characters.length || 1)
}

const parsedNames = new WeakMap<IndexEntry, SearchTerm[][]>()

/** Returns the words of an entry's nth name, which is split on first use. */
function termsOfName(entry: IndexEntry, n: number): SearchTerm[] {
  const parsed = parsedNames.get(entry) ?? []
  parsedNames.set(entry, parsed)
  return (parsed[n] ??= parseQuery(entry.names[n] ?? '').terms)
}

/** The score that a document needs if it lacks a word. */
function minScoreOf({ document, names }: IndexEntry, { terms }: SearchQuery): number {
  if (isLocal(document)) return weights.minLocalScore
  const isTopic = (term: SearchTerm) =>
    !term.isOptional && term.text.length > 1 && term.characters.length === 0 && containsTerm(names[0] ?? '', term)
  return directAnswers.has(document.kind) && terms.some(isTopic) ? weights.minTopicScore : weights.minScore / kindWeights[document.kind]
}

/** An office's article or answer has no aliases, so its text must find it. */
export const isLocal = ({ kind, aliases }: SearchDocument): boolean => kind === 'document' || (kind === 'answer' && aliases === undefined)

/** A word that most aliases share is the subject: without 党费, a question about 低保 does not ask for a recipient's dues. */
function lacksSubject({ names }: IndexEntry, titleTerms: readonly SearchTerm[], asked: string): boolean {
  const isShared = (term: SearchTerm) => sum(names, (name) => Number(containsTerm(name, term))) >= Math.max(5, names.length * 0.65)
  const subjects = titleTerms.filter((term) => term.text.length > 1 && !term.isOptional && isShared(term))
  return subjects.length > 0 && subjects.every((term) => similarity(asked, term) === 0)
}

function scoreEntry(entry: IndexEntry, query: SearchQuery, weigh: Weigh): Match {
  const { document } = entry
  const texts = entry.names.map((name) => name.replaceAll(' ', ''))
  const exact = texts.indexOf(query.text)
  if (exact >= 0) return fullMatch(exact === 0 ? weights.exactTitle : weights.exactAlias)
  const [title = ''] = texts
  if (kindsWithExcerpt.has(document.kind) && query.text.length > 5 && title.includes(query.text))
    return fullMatch(weights.partOfTitle + ((weights.exactTitle - weights.partOfTitle) * query.text.length) / title.length)
  const asked = [query.text, ...query.terms.map(({ text }) => ` ${text} `)].join('|')
  const meanOf = (terms: readonly SearchTerm[], valueOf: (term: SearchTerm) => number) =>
    sum(terms, (term) => weigh(term) * valueOf(term)) / (sum(terms, weigh) || 1)
  const elsewhere = new Map(query.terms.map((term) => [term, fieldWeight(entry, term)]))
  const recalls = entry.names.map((name) => meanOf(query.terms, (term) => Math.max(similarity(name, term), elsewhere.get(term) ?? 0)))
  const required = query.terms.filter(({ isOptional }) => !isOptional)
  const coverage = meanOf(required, (term) => similarity(entry.content, term))
  // Weighing the words of the names is the slowest part, so it is skipped where it cannot change the result.
  if (Math.max(...recalls) < Math.min(weights.minScore, minScoreOf(entry, query)))
    return { score: Math.max(...recalls) * (1 - weights.precision), coverage }
  let best = 0
  for (const [n, recall] of [...recalls.entries()].toSorted(([, a], [, b]) => b - a)) {
    if (recall <= best) break
    const terms = termsOfName(entry, n)
    const precision = terms.some((term) => similarity(asked, term) > 0) ? meanOf(terms, (term) => similarity(asked, term)) : 0
    best = Math.max(best, recall * (1 - weights.precision * (1 - precision) * (isLocal(document) ? 0.4 : 1)))
  }
  const isOffSubject = /[^a-z\d]/.test(query.text) && lacksSubject(entry, termsOfName(entry, 0), asked)
  return { score: best * (isOffSubject ? weights.otherSubject : 1), coverage }
}

function fieldWeight({ document, heading, shown, content }: IndexEntry, term: SearchTerm): number {
  if (isLocal(document)) return weights.localText * similarity(content, term)
  if (document.kind === 'service' && term.isOptional && containsTerm(guideFacts, term)) return weights.guideFact
  if (document.kind === 'answer' && containsTerm(shown, term)) return weights.answerText
  if (containsTerm(heading, term)) return document.kind === 'answer' ? weights.answerAlias : weights.otherAlias
  return containsTerm(content, term) ? weights.text : 0
}

/** A single character counts only beside a neighbour from the question: a long text has 电 and 费 without being about 电费. */
function hasEveryWord({ content }: IndexEntry, { text, terms }: SearchQuery): boolean {
  return terms.every((term) => {
    if (term.isOptional) return true
    if (term.characters.length !== 1 || term.text.length > 1 || terms.length === 1) return containsTerm(content, term)
    const at = text.indexOf(term.text)
    return [text.slice(Math.max(0, at - 1), at + 1), text.slice(at, at + 2)].some((pair) => pair.length === 2 && content.includes(pair))
  })
}

/** All articles of a document have its title, so the county's name in it must not answer 金平县天气. */
const matchesOnlyTitle = ({ document, heading, content }: IndexEntry, terms: readonly SearchTerm[]): boolean =>
  document.kind === 'document' && !terms.some((term) => similarity(content, term) > similarity(heading, term))

/** Scores pinyin and initials: `zdshbz` and `zuidi` find 最低生活保障. */
function scoreSpelling({ spelt = '' }: SearchDocument, typed: string): number {
  const spelling = spelt.split(' ').find((each) => (typed.length > 2 ? each.includes(typed) : each.startsWith(typed)))
  return spelling === undefined ? 0 : (spelling.startsWith(typed) ? 0.6 : 0.45) + (0.4 * typed.length) / spelling.length
}

const weightOf = ({ kind, boost = 1 }: SearchDocument): number => kindWeights[kind] * boost

/** A question prefers documents that are written as answers, and the name of a service prefers its guide to an answer on one detail. */
const isIndirect = ({ kind, link }: SearchDocument, { isQuestion }: SearchQuery): boolean =>
  isQuestion ? !directAnswers.has(kind) : kind === 'answer' && link.startsWith('/services/service.')

/** Returns the documents that match well, best first. */
export function scoreDocuments(
  query: SearchQuery,
  indexes: readonly SearchIndex[],
  { filter = () => true }: ScoreOptions = {},
): ScoredDocument[] {
  const weigh = createWeigh(indexes)
  const required = query.terms.filter(({ isOptional }) => !isOptional)
  // ICU splits an unknown word such as 团费 into characters, which must not match apart.
  const isOneWord = required.length >= 2 && required.length <= 3 && required.every(({ text }) => text.length === 1)
  const estimates = new Map<IndexEntry, number>()
  for (const term of required)
    for (const entry of indexes.flatMap(({ find }) => find(term)))
      if (filter(entry.document))
        estimates.set(entry, (estimates.get(entry) ?? 0) + weigh(term) * fieldWeight(entry, term) * weightOf(entry.document))
  const candidates = [...estimates].toSorted(([, a], [, b]) => b - a)
  const scores = new Map<SearchDocument, Match>()
  for (const [n, [entry]] of candidates.entries()) {
    if (n >= maxCandidates && !entry.names.includes(query.text) && entry.names[0]?.replaceAll(' ', '') !== query.text) continue
    const match = scoreEntry(entry, query, weigh)
    const { score } = match
    const isClose =
      !isOneWord && score >= minScoreOf(entry, query) && !matchesOnlyTitle(entry, match.coverage === 1 ? query.terms : required)
    if (isClose || score > 1 || hasEveryWord(entry, query)) scores.set(entry.document, match)
  }
  if (/^[a-z]{2,}$/.test(query.text))
    for (const { document } of indexes.flatMap(({ entries }) => entries)) {
      const score = scoreSpelling(document, query.text)
      if (score > (scores.get(document)?.score ?? 0) && filter(document)) scores.set(document, fullMatch(score))
    }
  return keepBest(
    Array.from(scores, ([document, { score, ...match }]) => ({
      document,
      ...match,
      score: score * weightOf(document) * (score <= 1 && isIndirect(document, query) ? weights.indirectAnswer : 1),
    })),
  )
}

/** Sorts matches, best first, and drops those far below the best. */
export function keepBest(matches: readonly ScoredDocument[]): ScoredDocument[] {
  const ranked = matches.toSorted((a, b) => b.score - a.score)
  return ranked.filter(({ score }) => score >= Math.min(1, ranked[0]?.score ?? 0) * minShareOfBest)
}
