/** The definition of a register (名册): a list of resources such as rooms or teachers. It uses the same fields as forms. */
import type { LocalizedText } from '#rules'
import type { Condition, Form } from './procedure.ts'

export interface Register<C = Condition> {
  code: string
  words: LocalizedText
  /** What is written down here and what for, in a sentence. */
  about: LocalizedText
  /** Who keeps one: party organisations, agencies, or both unless told. */
  keptBy?: 'party' | 'agencies'
  /** Others may choose from it in their answers: everybody can read what its entries are called. */
  offered?: true
  /** Everybody may read what its entries say, signed in or not. */
  open?: true
  /** Each entry is a place of the tree itself: none is added here, and what it says is what the platform says of that place. */
  isPlace?: true
  /** The first question, a text, names the entry: no two that one organisation has in use are called the same. */
  fields: Form<C>
}

export const register = (declared: Register): Register => declared

/** The question that names an entry. */
export const nameField = ({ fields }: Pick<Register<unknown>, 'fields'>): string => Object.keys(fields)[0] ?? ''
