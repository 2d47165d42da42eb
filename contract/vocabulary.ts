/**
 * A vocabulary defines an enum's values and their labels in one place. It supplies the schema (`z.enum(leaveReasons)`), the labels for all
 * front ends and documents, and the column's check constraint (`values` in a module's tables.ts). A new value needs one line and no
 * migration.
 */

export interface Words {
  readonly zh: string
  readonly en: string
}

/** The ordered values, with their labels in `words`: `leaveReasons.words.ILLNESS.zh`. */
export type Vocabulary<Value extends string = string> = readonly [Value, ...Value[]] & { readonly words: Readonly<Record<Value, Words>> }

export const vocabulary = <Value extends string>(words: Readonly<Record<Value, Words>>): Vocabulary<Value> =>
  Object.assign(Object.keys(words) as [Value, ...Value[]], { words })
