/** Declarative form questions. Each is defined once, and the phone app and the console render it with their own fields. */
import { type ReactElement, type ReactNode, useState } from 'react'
import type { Vocabulary } from '#contract/vocabulary'
import { translate } from './i18n.ts'

/** Options with a label function, or a vocabulary, which has its own labels. */
export type Named<Value extends string = string> =
  | { options: readonly Value[]; nameOf(this: void, value: Value): string }
  | { options: Vocabulary<Value>; nameOf?: never }

export const nameIn = <Value extends string>(named: Named<Value>, value: Value): string =>
  named.nameOf === undefined ? translate(named.options.words[value]) : named.nameOf(value)

export type Question<Value> = {
  label: string
  hint?: ReactNode
  /** Spans the full row in the console. */
  wide?: boolean
  /** Shares a row with adjacent short fields on the phone. */
  short?: boolean
  /** The field's name in the request body, if it differs. */
  sentAs?: string
  /** Returns other form values to update when this answer changes. */
  also?: (answer: string | null) => Partial<Value>
} & (
  | { type: 'text'; longest: number; lines?: number; example?: string; dictated?: boolean }
  /** Digits only: a telephone number, a code. */
  | { type: 'digits'; longest: number }
  /** A non-negative integer. */
  | { type: 'count'; most?: number }
  | { type: 'password'; longest: number }
  /** @property needed the date is required, so clearing the field in the console has no effect */
  | { type: 'day'; needed?: boolean }
  | { type: 'yes/no' }
  /** A clock time, `19:30`. */
  | { type: 'time' }
  | (Named & {
      type: 'one of'
      /** The label of the empty option (''). Without it, the user must choose an option. */
      none?: string
      /** Shows all options at once on the phone. Use it for short lists. */
      spread?: boolean
    })
  /** A custom field that updates the form values itself. */
  | { type: 'own'; field: ReactElement<object> }
)

/** Questions by field name, in display order. A hidden question is false. */
export type Questions<Value> = { readonly [Name in keyof Value]?: Question<Value> | false }

/** Returns a field's error message. An empty selection gets a local message, because the server's would mention IDs. */
export const wrongWith = <Value>({ type }: Question<Value>, answer: unknown, said: string | undefined): string | undefined =>
  said !== undefined && type === 'one of' && answer === '' ? translate('shared.record.choose') : said

/** Returns the paths under which the server reports errors for these questions. */
export const pathsOf = (asks: object): string[] =>
  Object.entries(asks as Record<string, { sentAs?: string } | false | undefined>).flatMap(([name, question]) =>
    question ? [`body.${question.sentAs ?? name}`] : [],
  )

/** A form's current values, from a saved draft or from component state. */
export interface Answers<Value> {
  value: Value
  change: (part: Partial<Value>) => void
}

export function useAnswers<Value extends object>(first: Value | (() => Value)): Answers<Value> {
  const [value, setValue] = useState(first)
  return { value, change: (part) => setValue((now) => ({ ...now, ...part })) }
}

/** Returns functions that edit a list of form rows. */
export const rowsIn = <Row>(rows: readonly Row[], onRows: (rows: Row[]) => void) => ({
  /** Replaces all rows, for example to undo a change. */
  put: onRows,
  /** @param at the index; defaults to the end */
  add: (row: Row, at = rows.length) => onRows(rows.toSpliced(at, 0, row)),
  move: (row: Row, to: number) => onRows(rows.filter((each) => each !== row).toSpliced(to, 0, row)),
  set: (row: Row, part: Partial<Row>) => onRows(rows.map((each) => (each === row ? { ...each, ...part } : each))),
  remove: (row: Row) => onRows(rows.filter((each) => each !== row)),
})

/** Builds options from [value, label] pairs, such as people or groups. */
export function among(named: Iterable<readonly [value: string, name: string]>): Named {
  const names = new Map(named)
  return { options: [...names.keys()], nameOf: (value) => names.get(value) ?? '' }
}
