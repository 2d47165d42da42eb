/** Formats rule citations: the document, and the article only if it has been verified. */
import {
  nationalDefault,
  findRule,
  type Rule,
  rule,
  type CitedVerdict,
  withRuleVersion,
  type LocalizedText,
  type RuleContext,
} from './rule.ts'
import { englishTitles } from './titles.ts'

const digits = ['零', '一', '二', '三', '四', '五', '六', '七', '八', '九']

/** Converts 0 to 9999 into Chinese numerals: 11 → 十一. */
export function toChineseNumeral(n: number): string {
  const ones = n % 10 === 0 && n > 0 ? '' : (digits[n % 10] ?? '')
  if (n < 10) return ones
  if (n < 20) return `十${ones}`
  if (n < 100) return `${digits[Math.trunc(n / 10)]}十${ones}`
  if (n >= 1000) {
    const below = n % 1000
    const lead = below === 0 || below >= 100 ? '' : below >= 10 && below < 20 ? '零一' : '零'
    return `${digits[Math.trunc(n / 1000)]}千${lead}${below === 0 ? '' : toChineseNumeral(below)}`
  }
  const rest = n % 100
  const tail = rest === 0 ? '' : rest < 10 ? `零${ones}` : `${digits[Math.trunc(rest / 10)]}十${ones}`
  return `${digits[Math.trunc(n / 100)]}百${tail}`
}

/** Formats the article or chapter: 第十一条 / Art. 11, 第二章 / ch. 2. Empty for an unknown format. */
export function formatArticle(article: string): LocalizedText {
  const chapter = /^ch\.(\d+)$/.exec(article)?.[1]
  if (chapter !== undefined) return { zh: `第${toChineseNumeral(Number(chapter))}章`, en: ` ch. ${chapter}` }
  const range = /^(\d+)-(\d+)$/.exec(article)
  if (range !== null) {
    return {
      zh: `第${toChineseNumeral(Number(range[1]))}条至第${toChineseNumeral(Number(range[2]))}条`,
      en: ` Art. ${range[1]}–${range[2]}`,
    }
  }
  if (!/^\d+(, ?\d+)*$/.test(article)) return { zh: '', en: '' }
  const numbers = article.split(/, ?/)
  return { zh: numbers.map((n) => `第${toChineseNumeral(Number(n))}条`).join('、'), en: ` Art. ${numbers.join(', ')}` }
}

/** Puts a document title in 《》. A title ends in a bracketed year or number, or in 法, 章程 or 条例. Other sources are descriptions. */
function formatTitle(source: string): string {
  if (source === 'product') return '本平台规则'
  const dated = /^(.+?)\([^()]*\d{3,}[^()]*\)$/.exec(source)?.[1]
  if (dated !== undefined) return `《${dated}》`
  return /(法|章程|条例)$/.test(source) ? `《${source}》` : source
}

/** A document without a translation, such as a county's, keeps its Chinese title. */
const englishTitle = (source: string): string => englishTitles[formatTitle(source).replaceAll(/^《|》$/g, '')] ?? formatTitle(source)

/**
 * Cites a rule in both languages: 《中国共产党支部工作条例（试行）》第十一条.
 * @param when the date and area; without it, local overrides are ignored
 */
export const cite = (id: string, when: RuleContext = nationalDefault): LocalizedText => citeRuleVersion(rule(id, when))

let citingProvince: string | undefined

/** Sets the installation's province (two digits), so that another province's document is cited as a reference only. */
export function setCitingProvince(code: string | undefined): void {
  citingProvince = code
}

/** Cites the source of one version of a rule. */
export function citeRuleVersion(version: Rule): LocalizedText {
  const citation = formatCitation(version)
  if (sourceAppliesIn(version, citingProvince)) return citation
  return version.scope === 'local-example'
    ? { zh: `${citation.zh}（外地规定，仅供参考）`, en: `${citation.en} (another region's rule, for reference only)` }
    : { zh: `${citation.zh}（外省规定，仅供参考）`, en: `${citation.en} (another province's rule, for reference only)` }
}

/**
 * Returns false if the version rests on another place's document: a city's that served as an example, or another province's.
 * An override applies wherever it is found.
 * @param province two digits; if undefined, every province's document applies
 */
export function sourceAppliesIn(version: Rule, province: string | undefined): boolean {
  if (version.source === 'product' || version.source !== findRule(version.id)?.source) return true
  return version.scope !== 'local-example' && (province === undefined || (version.province ?? province) === province)
}

export interface CitedDocument {
  title: LocalizedText
  /** As a rule stores it: `11`, `5,6`, `5, 6`, `34-36` or `ch.2`. Empty if no article has been verified. */
  article: string
}

/** Lists the documents of a rule's source. Its article belongs to the first. */
export function listCitedDocuments({ source, article, confidence }: Rule): CitedDocument[] {
  return source.split(/(?<=\))\//).map((name, index) => ({
    title: { zh: formatTitle(name), en: name === 'product' ? 'rule of this platform' : englishTitle(name) },
    article: index === 0 && confidence !== 'knowledge' ? (article ?? '') : '',
  }))
}

function formatCitation(version: Rule): LocalizedText {
  const cached = citationCache.get(version)
  if (cached !== undefined) return cached
  const documents = listCitedDocuments(version)
  const list = (language: keyof LocalizedText) => documents.map(({ title, article }) => title[language] + formatArticle(article)[language])
  const citation = { zh: list('zh').join('、'), en: list('en').join('; ') }
  citationCache.set(version, citation)
  return citation
}

/** Cache: the same rule is cited thousands of times. */
const citationCache = new WeakMap<Rule, LocalizedText>()

/** Returns the Chinese citation, as used in API responses. */
export const citationOf = (id: string, when: RuleContext = nationalDefault): string => cite(id, when).zh

const withFullStop = (sentence: string, stop: string) => (/[。！？.!?]$/.test(sentence) ? sentence : `${sentence}${stop}`)

/** Builds a verdict whose message ends with the rule's citation. */
export function withCitation(id: string, when: RuleContext, { zh, en }: LocalizedText): CitedVerdict {
  const source = cite(id, when)
  return withRuleVersion(id, when, { zh: `${withFullStop(zh, '。')}${source.zh}`, en: `${withFullStop(en, '.')} ${source.en}` })
}
