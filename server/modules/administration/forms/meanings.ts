/**
 * Keeps the answers to a reworded field, column or option apart, unless the office said that its meaning stayed. The newest meaning keeps
 * the key, and each earlier one gets a key of its own.
 */
import type { LocalizedText } from '#platform'
import { type Answers, type DesignField, wordingOf } from '#procedures'
import type { FormWithVersions } from './storage.ts'

interface Meaning {
  /** The key under which this version's replies store the answer. */
  storedKey: string
  /** Says that it is an earlier meaning, or that earlier answers were given to other words. */
  meaningNote: LocalizedText | null
}

type Option = NonNullable<DesignField['options']>[number]
export type KeyedField = Omit<DesignField, 'options' | 'columns'> & Meaning & { options: (Option & Meaning)[]; columns: KeyedField[] }

interface Version<Item> {
  version: number
  sameMeaning: readonly string[] | null
  items: Item[]
}

const earlierMeaning = { zh: '旧版本', en: 'earlier version' }

/** Gives each meaning in one list its key. @param history oldest first @param prefix the path of the list, ending in a dot */
function assignKeys<Item extends Option>(history: readonly Version<Item>[], prefix: string): Version<Item & Meaning>[] {
  const seen: { key: string; wording: string; since: number; note: LocalizedText | null }[] = []
  const dated = history.map(({ version, sameMeaning, items }) =>
    items.map((item) => {
      const [wording, earlier] = [wordingOf(item), seen.filter(({ key }) => key === item.key)]
      const equal = earlier.findLast((other) => other.wording === wording)
      const kept = equal ?? (sameMeaning === null || sameMeaning.includes(prefix + item.key) ? earlier.at(-1) : undefined)
      const isUnasked = kept !== undefined && equal === undefined && sameMeaning === null
      const note = isUnasked ? { zh: `曾为“${kept.wording}”`, en: `formerly “${kept.wording}”` } : (kept?.note ?? null)
      const meaning = { key: item.key, wording, since: kept?.since ?? version, note }
      seen.push(meaning)
      return { item, meaning }
    }),
  )
  return history.map((version, index) => ({
    ...version,
    items: (dated[index] ?? []).map(({ item, meaning: { key, since, note } }) =>
      seen.findLast((other) => other.key === key)?.since === since
        ? { ...item, storedKey: key, meaningNote: note }
        : { ...item, key: `${key}-${since}`, storedKey: key, meaningNote: earlierMeaning },
    ),
  }))
}

function assignFieldKeys(history: readonly Version<DesignField>[], prefix: string): Version<KeyedField>[] {
  const keyed = assignKeys(history, prefix)
  const children = new Map<object, Pick<KeyedField, 'options' | 'columns'>>()
  const occurrences = keyed.flatMap(({ items, ...version }) => items.map((field) => ({ ...version, field })))
  for (const group of Map.groupBy(occurrences, ({ field }) => field.key).values()) {
    const path = `${prefix}${group[0]?.field.storedKey}.`
    const options = assignKeys(
      group.map(({ field, ...version }) => ({ ...version, items: field.options ?? [] })),
      path,
    )
    const columns = assignFieldKeys(
      group.map(({ field, ...version }) => ({ ...version, items: field.columns ?? [] })),
      path,
    )
    for (const [index, { field }] of group.entries())
      children.set(field, { options: options[index]?.items ?? [], columns: columns[index]?.items ?? [] })
  }
  return keyed.map(({ items, ...version }) => ({
    ...version,
    items: items.map((field) => ({ ...field, options: [], columns: [], ...children.get(field) })),
  }))
}

/** Returns the fields of each released version with one key for each meaning, oldest version first. */
export const listKeyedFields = ({ versions }: FormWithVersions): Map<number, KeyedField[]> =>
  new Map(
    assignFieldKeys(
      versions.flatMap(({ releasedAt, version, sameMeaning, design }) =>
        releasedAt === null ? [] : [{ version, sameMeaning, items: design.fields }],
      ),
      '',
    ).map(({ version, items }) => [version, items]),
  )

function toKeyedValue({ type, options, columns }: KeyedField, value: unknown): unknown {
  const keyOf = (stored: unknown) => options.find(({ storedKey }) => storedKey === stored)?.key ?? stored
  if (type === 'TABLE') return (value as Answers[]).map((row) => toKeyedAnswers(columns, row))
  if (type === 'MULTIPLE') return (value as unknown[]).map(keyOf)
  return type === 'SINGLE' ? keyOf(value) : value
}

/** Puts a reply's answers under the keys of their meanings. @param fields those of the reply's version */
export const toKeyedAnswers = (fields: readonly KeyedField[], answers: Answers): Answers =>
  Object.fromEntries(
    fields.flatMap((field) => (answers[field.storedKey] === undefined ? [] : [[field.key, toKeyedValue(field, answers[field.storedKey])]])),
  )

/** Lists the stored keys of one version's fields to which a later version gave another meaning. */
export const listEarlierMeaningKeys = (fields: readonly KeyedField[]): string[] =>
  fields.filter(({ key, storedKey }) => key !== storedKey).map(({ storedKey }) => storedKey)

type Keyed = Pick<KeyedField, 'key' | 'storedKey'> & Partial<Pick<KeyedField, 'options' | 'columns'>>

/** Lists the stored keys of the items that both lists have, and whose meaning, or that of an option or column of theirs, differs. */
export const listChangedKeys = (before: readonly Keyed[], after: readonly Keyed[]): string[] =>
  before.flatMap(({ key, storedKey, options = [], columns = [] }) => {
    const next = after.find((item) => item.storedKey === storedKey)
    const isSame =
      next === undefined ||
      (next.key === key && listChangedKeys([...options, ...columns], [...(next.options ?? []), ...(next.columns ?? [])]).length === 0)
    return isSame ? [] : [storedKey]
  })
