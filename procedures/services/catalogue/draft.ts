/** The short form in which the items of this folder are written. Papers, situations and questions are only named, so a key means one thing everywhere. */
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
  /** The first law sets the item up; the last says how it is handled, and the papers rest on it. */
  basis: readonly [string, ...string[]]
  /** Each rests on the first law, unless it names another of `basis`. */
  conditions: readonly (readonly [zh: string, en: string, basis?: string])[]
  papers: readonly (PaperKey | Needed)[]
  questions?: readonly (keyof typeof questions)[]
  /** Without a promised time it is decided on the spot. */
  times: readonly [statutory: Limit, promised?: Limit]
  result?: PaperKey
  validMonths?: number
  /** Every way, unless told; a mere notice is not posted. */
  deliveries?: Written['deliveries']
  trips: readonly [before: number, now: number]
}

export const workingDays = (n: number): Limit => ({ n, unit: 'workingDays' })
export const days = (n: number): Limit => ({ n, unit: 'days' })
/** Stands for the statutory time where we know of none: that of a licence. Source: 行政许可法 42. */
export const usual = workingDays(20)
/** A card, a plate or a booklet, which cannot be sent electronically. */
export const byHand = ['STATION', 'WINDOW', 'POST'] as const

const papers: Readonly<Record<PaperKey, readonly [zh: string, en: string, heldBy?: Matter]>> = { ...brought, ...held }
const sentenceOf = ([zh, en]: readonly [string, string, ...unknown[]]): LocalizedText => ({ zh, en })

function paperOf(needed: Needed, basis: string): Paper {
  const [zh, en, heldBy] = papers[needed.key]
  return { ...needed, name: { zh, en }, basis, ...(heldBy && { heldBy }) }
}

/** The item in full. Its situations are those on which its papers depend. */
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
