/** Declarative form questions. Each is defined once, and the phone app and the console render it with their own fields. */
import { type ReactElement, type ReactNode, useState } from 'react'
import type { Vocabulary } from '#contract/vocabulary'
import { translate } from './i18n.ts'

/** Options with a label function, or a vocabulary, which has its own labels. */
export type LabelledOptions<Value extends string = string> =
  | { options: readonly Value[]; nameOf(this: void, value: Value): string }
  | { options: Vocabulary<Value>; nameOf?: never }

export const optionLabel = <Value extends string>(source: LabelledOptions<Value>, value: Value): string =>
  source.nameOf === undefined ? translate(source.options.words[value]) : source.nameOf(value)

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
  | (LabelledOptions & {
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
export const fieldErrorMessage = <Value>(
  { type }: Question<Value>,
  answer: unknown,
  serverMessage: string | undefined,
): string | undefined =>
  serverMessage !== undefined && type === 'one of' && answer === '' ? translate('shared.record.choose') : serverMessage

/** Returns the paths under which the server reports errors for these questions. */
export const errorPathsOf = (questions: object): string[] =>
  Object.entries(questions as Record<string, { sentAs?: string } | false | undefined>).flatMap(([name, question]) =>
    question ? [`body.${question.sentAs ?? name}`] : [],
  )

/** A form's current values, from a saved draft or from component state. */
export interface FormState<Value> {
  value: Value
  change: (part: Partial<Value>) => void
}

/** A form's values, with what is needed to resolve a conflict with another user's edit. A stored record's values include its `version`. */
export interface Edit<Value> extends FormState<Value> {
  /** The stored values that the user started from; undefined if they are not known. */
  base: Value | undefined
  /** The stored values as last loaded. */
  saved: Value
  /** Continues with these values, as an edit of `base`. */
  rebase: (value: Value, base: Value) => void
}

/** @param saved the values to start with. Pass the latest that are loaded, so that a conflict can show them; a function is called once. */
export function useFormValues<Value extends object>(saved: Value | (() => Value)): Edit<Value> {
  const [base, setBase] = useState(saved)
  const [value, setValue] = useState(base)
  return {
    value,
    change: (part) => setValue((current) => ({ ...current, ...part })),
    base,
    saved: typeof saved === 'function' ? base : saved,
    rebase(nextValue, nextBase) {
      setValue(nextValue)
      setBase(nextBase)
    },
  }
}

/** Returns functions that edit a list of form rows. */
export const createRowEditor = <Row>(rows: readonly Row[], onRows: (rows: Row[]) => void) => ({
  /** Replaces all rows, for example to undo a change. */
  put: onRows,
  /** @param at the index; defaults to the end */
  add: (row: Row, at = rows.length) => onRows(rows.toSpliced(at, 0, row)),
  move: (row: Row, to: number) => onRows(rows.filter((each) => each !== row).toSpliced(to, 0, row)),
  set: (row: Row, part: Partial<Row>) => onRows(rows.map((each) => (each === row ? { ...each, ...part } : each))),
  remove: (row: Row) => onRows(rows.filter((each) => each !== row)),
})

/** Builds options from [value, label] pairs, such as people or groups. */
export function optionsFrom(source: Iterable<readonly [value: string, name: string]>): LabelledOptions {
  const names = new Map(source)
  return { options: [...names.keys()], nameOf: (value) => names.get(value) ?? '' }
}
