/** Builds a question from typed text by matching the longest known term at each position. Nothing is guessed: the rest is reported. */
import type { Interpretation } from '#contract/data/analytics'
import { type Question, questionLimits, timeDimensions, unitDimensions } from '#contract/data/question'
import type { Subject } from '#platform'
import { type Match, meaningOf, normalize, type Term } from './terms.ts'

interface Token {
  text: string
  /** It follows the token before it without a space or punctuation. */
  isAttached?: boolean
  /** Undefined for text that matches nothing. */
  match: Match | undefined
}

const separator = /[\s\p{P}]/u
/** Without such a word, the rest of the text would mean something else, so it gets no answer at all. */
const changesMeaning = /非|除|不|未|没|无|以上|以下|率|占比|比例|^(not|non|without|except|excluding|rate|share)$/

const isLetter = (character = '') => /[a-z]/.test(character)
const isDigit = (character = '') => /\d/.test(character)

function findLongest(text: string, at: number, terms: readonly Term[]): Token | undefined {
  let best: Token | undefined
  for (const term of terms) {
    let found: Token | undefined
    if ('phrase' in term) found = text.startsWith(term.phrase, at) ? { text: term.phrase, match: term.match } : undefined
    else {
      term.pattern.lastIndex = at
      const groups = term.pattern.exec(text)
      found = groups === null ? undefined : { text: groups[0], match: term.read(groups.slice(1)) }
    }
    if (found === undefined || found.text.length <= (best?.text.length ?? 0)) continue
    // A term must not end inside an English word or a number.
    const [last, next] = [found.text.at(-1), text[at + found.text.length]]
    if (!(isLetter(last) && isLetter(next)) && !(isDigit(last) && isDigit(next))) best = found
  }
  return best
}

/** Splits a text into terms and unknown parts. Spaces and punctuation end an unknown part. */
function tokenize(text: string, terms: readonly Term[]): Token[] {
  const tokens: Token[] = []
  let unknown = ''
  const endUnknown = () => {
    if (unknown !== '') tokens.push({ text: unknown, match: undefined })
    unknown = ''
  }
  for (let at = 0; at < text.length;) {
    const found = findLongest(text, at, terms)
    // A one-character filler inside an unknown word belongs to that word.
    const isInsideWord = unknown !== '' && found?.text.length === 1 && found.match?.meaning === undefined && found.text !== '的'
    const [piece = ''] = /^(?:[a-z]+|\d+|.)/su.exec(text.slice(at)) ?? []
    if (found !== undefined && !isInsideWord) {
      endUnknown()
      tokens.push({ ...found, isAttached: !separator.test(text[at - 1] ?? ' ') })
      at += found.text.length
      continue
    }
    if (separator.test(piece)) endUnknown()
    else unknown += piece
    at += piece.length
  }
  endUnknown()
  return tokens
}

const sharesKind = (a: string, b: string) =>
  [unitDimensions, timeDimensions].some((kind: readonly string[]) => kind.includes(a) && kind.includes(b))

/** Applies a match to the question. @returns false if it conflicts with an earlier one, or exceeds a limit */
function apply(question: Partial<Question> & Pick<Question, 'metrics' | 'dimensions' | 'filters' | 'compare'>, match: Match): boolean {
  const { metric, dimension, filter, period, comparison, unitId } = match
  if (metric !== undefined && !question.metrics.includes(metric)) {
    if (question.metrics.length === questionLimits.metrics) return false
    question.metrics.push(metric)
  }
  if (dimension !== undefined && !question.dimensions.includes(dimension)) {
    if (question.dimensions.length === questionLimits.dimensions || question.dimensions.some((each) => sharesKind(each, dimension)))
      return false
    question.dimensions.push(dimension)
  }
  if (filter !== undefined) {
    const same = question.filters.find((each) => each.dimension === filter.dimension)
    if (same === undefined) question.filters.push({ ...filter })
    else if (same.values !== undefined) same.values = [...new Set([...same.values, ...(filter.values ?? [])])]
    else if (
      (same.min ?? filter.min) === undefined ||
      (same.max ?? filter.max) === undefined ||
      (same.min ?? filter.min ?? 0) > (same.max ?? filter.max ?? 0)
    )
      return false
    else if ((same.min !== undefined && filter.min !== undefined) || (same.max !== undefined && filter.max !== undefined)) return false
    else Object.assign(same, filter)
  }
  if ((period !== undefined && question.period !== undefined) || (unitId !== undefined && question.unitId !== undefined)) return false
  if (comparison !== undefined && !question.compare.includes(comparison)) question.compare.push(comparison)
  Object.assign(question, period && { period }, unitId && { unitId })
  return true
}

/**
 * Reads a metric directly before another as its qualifier: 少数民族女党员 is one group, not two figures. It becomes a filter if it is one,
 * is dropped if it only names the subject, and is not understood otherwise, as in 主题党日参会率.
 */
function resolveQualifiers(subject: Subject, tokens: readonly Token[]): Token[] {
  return tokens.map((token, n) => {
    const [next, afterNext] = [tokens[n + 1], tokens[n + 2]]
    const head = next?.text === '的' ? afterNext : next
    const [key = '', headKey] = [token.match?.metric, head?.isAttached ? head.match?.metric : undefined]
    const metric = subject.metrics[key]
    if (metric === undefined || headKey === undefined) return token
    if (key === headKey || key === Object.keys(subject.metrics)[0]) return { ...token, match: {} }
    if ('ratio' in metric || metric.where === undefined) return { ...token, match: undefined }
    const { values, ...range } = metric.where
    const meaning = meaningOf('筛选', 'Filter', { zh: token.text, en: token.text })
    return { ...token, match: { filter: { ...range, ...(values && { values: [...values] }) }, meaning } }
  })
}

function buildInterpretation(subject: Subject, tokens: readonly Token[]): Interpretation {
  const draft: Parameters<typeof apply>[0] = { metrics: [], dimensions: [], filters: [], compare: [] }
  const [understood, ignored]: [Interpretation['understood'], string[]] = [[], []]
  for (const { text, match } of tokens)
    if (match === undefined || !apply(draft, match)) ignored.push(text)
    else if (match.meaning !== undefined) understood.push({ text, meaning: match.meaning })
  const isSeries = timeDimensions.some((each) => each === draft.dimensions[0])
  const question: Question = {
    ...draft,
    subject: subject.key,
    metrics: draft.metrics.length > 0 ? draft.metrics : Object.keys(subject.metrics).slice(0, 1),
    period: draft.period ?? (draft.dimensions.includes('month') ? 'LAST_12_MONTHS' : 'THIS_YEAR'),
    display: isSeries ? 'LINE' : 'TABLE',
  }
  return { question: tokens.some(({ match }) => match?.metric ?? match?.subject) ? question : null, understood, ignored }
}

/**
 * Reads the text once for each subject, and keeps the reading that leaves the least unexplained.
 * @param candidates the subjects that the viewer can count, each with all terms that apply to it
 */
export function matchText(text: string, candidates: readonly { subject: Subject; terms: readonly Term[] }[]): Interpretation {
  const readings = candidates.map(({ subject, terms }) => {
    const tokens = resolveQualifiers(subject, tokenize(normalize(text), terms))
    const reading = buildInterpretation(subject, tokens)
    // Among equally complete readings, one long name beats several short ones.
    const score = (reading.question === null ? -1e6 : 0) - 100 * reading.ignored.join('').length - tokens.length
    return { reading, score }
  })
  const best = readings.toSorted((a, b) => b.score - a.score)[0]?.reading ?? { question: null, understood: [], ignored: [text] }
  return best.ignored.some((part) => changesMeaning.test(part)) ? { ...best, question: null } : best
}
