/**
 * The compact format of the items in this folder. Documents, situations and questions are referenced by key, so each has a single
 * definition.
 */
import type { LocalizedText } from '#rules'
import type { Limit, Matter, Paper, Written } from '../item.ts'
import type { categories } from './categories.ts'
import { brought, held } from './papers.ts'
import { questions } from './questions.ts'
import { situations } from './situations.ts'

type Both = readonly [zh: string, en: string]
type PaperKey = keyof typeof brought | keyof typeof held
type Needed = Pick<Paper, 'later' | 'original'> & { key: PaperKey; when?: keyof typeof situations }

export interface Draft extends Pick<Written, 'code' | 'links' | 'byPromise' | 'pays' | 'fee'> {
  name: Both
  about: Both
  is: readonly [type: Written['type'], category: (typeof categories)[number], matter: Matter, level: Written['level']]
  /** The first law establishes the item. The last governs its handling and is the basis for the required documents. */
  basis: readonly [string, ...string[]]
  /** A condition's legal basis defaults to the first law. It may name another law from `basis`. */
  conditions: readonly (readonly [zh: string, en: string, basis?: string])[]
  papers: readonly (PaperKey | Needed)[]
  questions?: readonly (keyof typeof questions)[]
  /** An item without a promised limit is decided immediately. */
  times: readonly [statutory: Limit, promised?: Limit]
  result?: PaperKey
  validMonths?: number
  /** Defaults to all methods, except that an item without a `result` is not delivered by post. */
  deliveries?: Written['deliveries']
  trips: readonly [before: number, now: number]
}

export const workingDays = (n: number): Limit => ({ n, unit: 'workingDays' })
export const days = (n: number): Limit => ({ n, unit: 'days' })
/** Used when the statutory limit is unknown. It is the general limit for licences. Source: 行政许可法 42. */
export const usual = workingDays(20)
/** Delivery methods for a card, plate or booklet, which cannot be sent electronically. */
export const byHand = ['STATION', 'WINDOW', 'POST'] as const

const papers: Readonly<Record<PaperKey, readonly [zh: string, en: string, heldBy?: Matter]>> = { ...brought, ...held }
const sentenceOf = ([zh, en]: readonly [string, string, ...unknown[]]): LocalizedText => ({ zh, en })

function paperOf(needed: Needed, basis: string): Paper {
  const [zh, en, heldBy] = papers[needed.key]
  return { ...needed, name: { zh, en }, basis, ...(heldBy && { heldBy }) }
}

/** Expands a draft into a full item. The situations are collected from the `when` keys of its documents. */
export function writtenOf({ is, times, trips, result, validMonths, questions: asked, ...draft }: Draft): Written {
  const [type, category, matter, level] = is
  const [statutory, promised] = times
  const [first] = draft.basis
  const needed = draft.papers.map((paper): Needed => (typeof paper === 'string' ? { key: paper } : paper))
  const depends = needed.flatMap(({ when }) => when ?? [])
  return {
    ...draft,
    name: sentenceOf(draft.name),
    about: sentenceOf(draft.about),
    type,
    category,
    matter,
    level,
    conditions: draft.conditions.map(([zh, en, basis = first]) => ({ says: { zh, en }, basis })),
    ...(depends.length > 0 && { situations: Object.fromEntries(depends.map((key) => [key, sentenceOf(situations[key])])) }),
    papers: needed.map((paper) => paperOf(paper, draft.basis.at(-1) ?? first)),
    ...(asked && { questions: Object.fromEntries(asked.map((key) => [key, questions[key]])) }),
    statutory,
    ...(promised && { promised }),
    ...(result && { result: { key: result, name: sentenceOf(papers[result]), ...(validMonths !== undefined && { validMonths }) } }),
    deliveries: draft.deliveries ?? (result ? ['ELECTRONIC', ...byHand] : ['ELECTRONIC', 'STATION', 'WINDOW']),
    trips: { before: trips[0], now: trips[1] },
  }
}
