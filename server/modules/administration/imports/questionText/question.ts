import type { RowProblem } from '#contract/administration/imports'

/** A question as it was written in a text file, before its cells are validated. */
export interface TextQuestion {
  /** The line on which it starts, from 1. */
  line: number
  /** The Chinese name of the type, or empty if the text does not say. */
  type: string
  stem: string
  options: string[]
  key: string
  explanation: string
  topic: string
  /** The number that the text gives it. */
  number?: number | undefined
  /** The reader's doubts. An error holds the question back until the user has checked it. */
  problems: RowProblem[]
}

export const newQuestion = (line: number, values: Partial<TextQuestion>): TextQuestion => ({
  line,
  type: '',
  stem: '',
  options: [],
  key: '',
  explanation: '',
  topic: '',
  problems: [],
  ...values,
})

/** A line of a text file, a paragraph of a Word file, or a table row with tabs between its cells. */
export interface TextLine {
  /** From 1. */
  line: number
  text: string
  /** The passages that are bold, underlined or coloured. */
  emphasized?: string[]
  /** Those of them that are underlined. */
  underlined?: string[]
  /** Has a heading style in Word or Markdown. */
  isHeading?: boolean
}

/** Stands in the text for a picture or a formula, which a question cannot hold. */
export const pictureMark = '[图片]'
