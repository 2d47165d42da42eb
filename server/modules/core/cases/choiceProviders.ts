/** Registry of the functions that supply the choices of form fields declared with `among: { found }`. */
import { type Context, defineHook, type Node, type LocalizedText, type Services } from '#platform'
import type { Answers, Found } from '#procedures'
import type { SelectableEntry } from '#modules/directory/registers'

export interface ChoiceSearch {
  /** The organisation that owns the case, or else the node of the caller's post. */
  from: Node | undefined
  /** The case's answers so far. */
  answers?: Answers | undefined
  q?: string | undefined
  /** If set, return only this choice, provided that it may be selected. */
  id?: string
}

/** Supplies the choices of a field. Callers need no post, so a provider must return only data that the caller may read. */
export type ChoiceProvider = (
  ctx: Context,
  search: ChoiceSearch,
  keys: Pick<Services, 'secrets'>,
) => Promise<(SelectableEntry & { reason?: LocalizedText; suggested?: true })[]>

/** Choice providers, keyed by the name in a question's `among.found`. */
export const choicesHook = defineHook<ChoiceProvider, Found>('cases.choices')
