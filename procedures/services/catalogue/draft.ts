/**
 * The compact format of the items in this folder. Documents, situations and questions are referenced by key, so each has a single
 * definition.
 */
import type { LocalizedText } from '#rules'
import type { ItemTimeLimit, Matter, RequiredDocument, ItemDefinition } from '../item.ts'
import type { categories } from './categories.ts'
import { applicantDocuments, departmentDocuments } from './documents.ts'
import { questions } from './questions.ts'
import { situations } from './situations.ts'

type TextPair = readonly [zh: string, en: string]
type DocumentKey = keyof typeof applicantDocuments | keyof typeof departmentDocuments
type DocumentRequirement = Pick<RequiredDocument, 'later' | 'original'> & { key: DocumentKey; when?: keyof typeof situations }

export interface ItemDraft extends Pick<ItemDefinition, 'code' | 'links' | 'byPromise' | 'pays' | 'fee'> {
  name: TextPair
  about: TextPair
  is: readonly [type: ItemDefinition['type'], category: (typeof categories)[number], matter: Matter, level: ItemDefinition['level']]
  /** The first law establishes the item. The last governs its handling and is the basis for the required documents. */
  basis: readonly [string, ...string[]]
  /** A condition's legal basis defaults to the first law. It may name another law from `basis`. */
  conditions: readonly (readonly [zh: string, en: string, basis?: string])[]
  papers: readonly (DocumentKey | DocumentRequirement)[]
  questions?: readonly (keyof typeof questions)[]
  /** An item without a promised limit is decided immediately. */
  times: readonly [statutory: ItemTimeLimit, promised?: ItemTimeLimit]
  result?: DocumentKey
  validMonths?: number
  /** Defaults to all methods, except that an item without a `result` is not delivered by post. */
  deliveries?: ItemDefinition['deliveries']
  trips: readonly [before: number, now: number]
}

export const workingDays = (n: number): ItemTimeLimit => ({ n, unit: 'workingDays' })
export const days = (n: number): ItemTimeLimit => ({ n, unit: 'days' })
/** Used when the statutory limit is unknown. It is the general limit for licences. Source: 行政许可法 42. */
export const defaultLimit = workingDays(20)
/** Delivery methods for a card, plate or booklet, which cannot be sent electronically. */
export const physicalDeliveries = ['STATION', 'WINDOW', 'POST'] as const

const documents: Readonly<Record<DocumentKey, readonly [zh: string, en: string, heldBy?: Matter]>> = {
  ...applicantDocuments,
  ...departmentDocuments,
}
const toLocalizedText = ([zh, en]: readonly [string, string, ...unknown[]]): LocalizedText => ({ zh, en })

function expandDocument(needed: DocumentRequirement, basis: string): RequiredDocument {
  const [zh, en, heldBy] = documents[needed.key]
  return { ...needed, name: { zh, en }, basis, ...(heldBy && { heldBy }) }
}

/** Expands a draft into a full item. The situations are collected from the `when` keys of its documents. */
export function expandItemDraft({ is, times, trips, result, validMonths, questions: asked, ...draft }: ItemDraft): ItemDefinition {
  const [type, category, matter, level] = is
  const [statutory, promised] = times
  const [first] = draft.basis
  const needed = draft.papers.map((paper): DocumentRequirement => (typeof paper === 'string' ? { key: paper } : paper))
  const situationKeys = needed.flatMap(({ when }) => when ?? [])
  return {
    ...draft,
    name: toLocalizedText(draft.name),
    about: toLocalizedText(draft.about),
    type,
    category,
    matter,
    level,
    conditions: draft.conditions.map(([zh, en, basis = first]) => ({ says: { zh, en }, basis })),
    ...(situationKeys.length > 0 && {
      situations: Object.fromEntries(situationKeys.map((key) => [key, toLocalizedText(situations[key])])),
    }),
    papers: needed.map((paper) => expandDocument(paper, draft.basis.at(-1) ?? first)),
    ...(asked && { questions: Object.fromEntries(asked.map((key) => [key, questions[key]])) }),
    statutory,
    ...(promised && { promised }),
    ...(result && { result: { key: result, name: toLocalizedText(documents[result]), ...(validMonths !== undefined && { validMonths }) } }),
    deliveries: draft.deliveries ?? (result ? ['ELECTRONIC', ...physicalDeliveries] : ['ELECTRONIC', 'STATION', 'WINDOW']),
    trips: { before: trips[0], now: trips[1] },
  }
}
