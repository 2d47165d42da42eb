/** What finds the choices of a question that is `among: { found }`. */
import { type Context, defineHook, type Node, type LocalizedText, type Services } from '#platform'
import type { Answers, Found } from '#procedures'
import type { Offered } from '#modules/directory/registers'

export interface Search {
  /** Whose case it is; else where whoever asks holds their post. */
  from: Node | undefined
  /** What the case says so far. */
  answers?: Answers | undefined
  q?: string | undefined
  /** This one alone, if it may be chosen. */
  id?: string
}

/** Anybody may ask for choices, with a post or without: a finder gives nothing that the caller may not read. */
export type Finder = (ctx: Context, search: Search, keys: Pick<Services, 'secrets'>) => Promise<(Offered & { reason?: LocalizedText })[]>

/** Choice providers, keyed by the name in a question's `among.found`. */
export const choicesHook = defineHook<Finder, Found>('cases.choices')
