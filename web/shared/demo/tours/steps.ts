/** A guided tour as data: chapters, each for one demo user, and their steps. */
import type { Words } from '#contract/vocabulary'
import type { TranslationKey } from '../../i18n.ts'
import type { DemoTarget } from '../targets.ts'
import './translations.ts'

/** Names an element of a page. The first visible match counts. */
export interface Target {
  /** `{record}` stands for the value that an earlier step remembered. */
  css: string
  /** The start of the element's text, or of a field's label. */
  text?: TranslationKey | Words
  /** No further word follows `text`, unless it has a placeholder. 确认 then matches 确认…, but not 确认退回. */
  isExact?: true
}

/** A value that the tour enters for the visitor. A file field gets the file at the address `value`, a button is pressed, and a checkbox is ticked. */
export interface Example {
  field: Target
  value?: string | (() => string)
  /** Also replaces a value that the page has suggested. */
  replaces?: true
  /** Later steps depend on the value, so it replaces any other and the visitor cannot change it. */
  isFixed?: true
}

export interface Step {
  /** A `click` step ends when its target has been used and the next target appears. A `look` step ends with 下一步. */
  kind: 'click' | 'look'
  target: Target
  text: TranslationKey
  examples?: Example[]
  /** The page shows the target only in some cases. */
  isOptional?: true
  /** A `click` that only changes a form. */
  isUnsaved?: true
  /** Returns the ID or path of the record that later steps open. A tour keeps the first one. */
  remember?: (target: HTMLElement) => string
}

/** In `path`, `{record}` is as in `Target`. */
export interface Chapter extends DemoTarget {
  /** A user with a generated phone number is listed this many places after the user with `phone`. */
  offset?: number
  /** The last one is a `look` at the result, so that the work is saved before the next user signs in. */
  steps: Step[]
}

type StepOptions = Pick<Step, 'examples' | 'isOptional' | 'isUnsaved' | 'remember'>

const defineStep =
  (kind: Step['kind']) =>
  (target: Target | string, text: TranslationKey, options: StepOptions = {}): Step => ({
    kind,
    target: typeof target === 'string' ? { css: target } : target,
    text,
    ...options,
  })

export const click = defineStep('click')
export const look = defineStep('look')

/** Checks whether a step only fills a form, which a later step saves. */
export const fillsForm = ({ kind, examples, isUnsaved }: Step): boolean => (kind === 'look' ? examples !== undefined : isUnsaved === true)

/** Returns the step at which a newly opened page resumes: `index`, or the first of the steps that fill its form. */
export const findResumeStep = (steps: readonly Step[], index: number): number => steps.slice(0, index).map(fillsForm).lastIndexOf(false) + 1

/** A button or a link. @param within the selector of an ancestor */
export const button = (text: TranslationKey | Words, within = ''): Target => ({ css: `${within} :is(button, a)`, text, isExact: true })

/** A form field by its label. */
export const field = (text: TranslationKey | Words): Target => ({ css: 'input, textarea, select', text })
