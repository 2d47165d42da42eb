/** What a form asks, as data. Each face draws it with its own fields, so that a question is written once for phone and console. */
import { type ReactElement, type ReactNode, useState } from 'react'
import type { Vocabulary } from '#contract/vocabulary'
import { translate } from './i18n.ts'

/** Options and what each is called; a vocabulary brings its own words. */
export type Named<Value extends string = string> =
  | { options: readonly Value[]; nameOf(this: void, value: Value): string }
  | { options: Vocabulary<Value>; nameOf?: never }

export const nameIn = <Value extends string>(named: Named<Value>, value: Value): string =>
  named.nameOf === undefined ? translate(named.options.words[value]) : named.nameOf(value)

export type Question<Value> = {
  label: string
  hint?: ReactNode
  /** Takes the whole row at a desk. */
  wide?: boolean
  /** Stands beside its short neighbours on the phone. */
  short?: boolean
  /** The name of the answer in what is sent, where it has another there. */
  sentAs?: string
  /** What else the answer changes. */
  also?: (answer: string | null) => Partial<Value>
} & (
  | { type: 'text'; longest: number; lines?: number; example?: string; dictated?: boolean }
  /** Digits only: a telephone number, a code. */
  | { type: 'digits'; longest: number }
  /** How many: a whole number, never below nought. */
  | { type: 'count'; most?: number }
  | { type: 'password'; longest: number }
  /** @property needed one is always there: clearing the field at a desk changes nothing */
  | { type: 'day'; needed?: boolean }
  | { type: 'yes/no' }
  /** A clock time, `19:30`. */
  | { type: 'time' }
  | (Named & {
      type: 'one of'
      /** What stands for “none”, which is ''; without it one must be chosen. */
      none?: string
      /** All in sight on the phone, for a few. */
      spread?: boolean
    })
  /** A field of its own, which changes the answers itself. */
  | { type: 'own'; field: ReactElement<object> }
)

/** Questions by the name of their answer, in their order; those not asked now are false. */
export type Questions<Value> = { readonly [Name in keyof Value]?: Question<Value> | false }

/** What is wrong with an answer. That nothing was chosen is said here: the platform would speak of ids. */
export const wrongWith = <Value>({ type }: Question<Value>, answer: unknown, said: string | undefined): string | undefined =>
  said !== undefined && type === 'one of' && answer === '' ? translate('shared.record.choose') : said

/** Where the platform says what is wrong with the answers. */
export const pathsOf = (asks: object): string[] =>
  Object.entries(asks as Record<string, { sentAs?: string } | false | undefined>).flatMap(([name, question]) =>
    question ? [`body.${question.sentAs ?? name}`] : [],
  )

/** What is answered so far: a draft, or a form that forgets when it is closed. */
export interface Answers<Value> {
  value: Value
  change: (part: Partial<Value>) => void
}

export function useAnswers<Value extends object>(first: Value | (() => Value)): Answers<Value> {
  const [value, setValue] = useState(first)
  return { value, change: (part) => setValue((now) => ({ ...now, ...part })) }
}

/** Changes a list of what is being written, row by row. */
export const rowsIn = <Row>(rows: readonly Row[], onRows: (rows: Row[]) => void) => ({
  /** All of them, as they were before. */
  put: onRows,
  /** @param at its place; at the end where none is given */
  add: (row: Row, at = rows.length) => onRows(rows.toSpliced(at, 0, row)),
  move: (row: Row, to: number) => onRows(rows.filter((each) => each !== row).toSpliced(to, 0, row)),
  set: (row: Row, part: Partial<Row>) => onRows(rows.map((each) => (each === row ? { ...each, ...part } : each))),
  remove: (row: Row) => onRows(rows.filter((each) => each !== row)),
})

/** Options that are people, groups or words of one's own: what each stands for, and what it is called. */
export function among(named: Iterable<readonly [value: string, name: string]>): Named {
  const names = new Map(named)
  return { options: [...names.keys()], nameOf: (value) => names.get(value) ?? '' }
}
