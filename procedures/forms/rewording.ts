/** Finds the fields, columns and options whose wording differs from an earlier version. Only the office knows whether their meaning does. */
import type { DesignField, FormDesign } from './design.ts'

type Worded = Pick<DesignField, 'key' | 'label'> & Partial<Pick<DesignField, 'type' | 'hint' | 'options' | 'columns'>>

export interface Rewording {
  /** The keys from the field down, joined by dots: `gifts.rice`. */
  path: string
  /** The labels of the field and column that it belongs to; empty for a field. */
  within: string[]
  before: string
  after: string
}

/** Returns the words that give an answer its meaning. A number's unit is often in its hint. */
export const wordingOf = ({ label, type, hint = '' }: Worded): string =>
  type === 'NUMBER' && hint.trim() !== '' ? `${label.trim()}（${hint.trim()}）` : label.trim()

const listItems = (items: readonly Worded[], prefix = '', within: string[] = []): { path: string; within: string[]; wording: string }[] =>
  items.flatMap((item) => [
    { path: prefix + item.key, within, wording: wordingOf(item) },
    ...listItems([...(item.options ?? []), ...(item.columns ?? [])], `${prefix}${item.key}.`, [...within, item.label]),
  ])

/** Lists the items that were published before, and never with their present wording. @param published oldest first */
export function listRewordings({ fields }: FormDesign, published: readonly FormDesign[]): Rewording[] {
  const earlier = published.flatMap((design) => listItems(design.fields))
  return listItems(fields).flatMap(({ path, within, wording }) => {
    const wordings = earlier.filter((item) => item.path === path).map((item) => item.wording)
    const before = wordings.at(-1)
    return before === undefined || wordings.includes(wording) ? [] : [{ path, within, before, after: wording }]
  })
}
