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
}

export const newQuestion = (line: number, values: Partial<TextQuestion>): TextQuestion => ({
  line,
  type: '',
  stem: '',
  options: [],
  key: '',
  explanation: '',
  topic: '',
  ...values,
})
