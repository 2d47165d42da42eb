/** Reads and formats the form answers of a case, for both the phone app and the console. */
import type { z } from 'zod'
import type { Case } from '#contract/core/cases'
import type { getProcedure } from '#contract/core/procedures'
import type { ReturnsOf } from '#contract/operation'
import type { getShown } from '#contract/core/publicCases'
import { showDay, showUntil, timeOf } from '../../dates.ts'
import { currentLanguage, translate } from '../../i18n.ts'
import {
  type Answers,
  asked,
  type Attached,
  type CompiledCondition,
  type Chosen,
  type Field,
  type Form,
  groundAsText,
  isChosen,
  isKnown,
  latestOf,
  type Member,
  mostOf,
  isSentence,
  type Person,
  rounded,
  spotsIn,
} from '#procedures'

export type CaseShown = z.output<typeof Case>
export type Guide = ReturnsOf<typeof getProcedure>
type Say = (words: { zh: string; en: string }) => string

/** Returns a form by name, cast from the contract's plain data to the type that the form engine evaluates. */
export const formOf = (guide: Guide, name: string | null): Form<CompiledCondition> =>
  (guide.forms[name ?? ''] ?? {}) as unknown as Form<CompiledCondition>

/** Removes a question from the guide's opening form, for when its answer is already known. */
export function without(guide: Guide, key: string): Guide {
  const { [key]: _known, ...questions } = guide.forms[guide.opens] ?? {}
  return { ...guide, forms: { ...guide.forms, [guide.opens]: questions } }
}

/** Removes the question about the applicant, for users who open a case for themselves. */
export const forOneself = (guide: Guide): Guide => without(guide, guide.own?.asked ?? '')

/** Returns the prefilled answers for a case that is started from a published item. */
export function knownFrom(shown: ReturnsOf<typeof getShown> | undefined, procedure: string): Answers {
  const field = shown?.leads.find((lead) => lead.procedure === procedure)?.field
  if (shown === undefined || field === undefined) return {}
  return { [field]: { entryId: shown.id, name: shown.name, organisationId: shown.organisationId } }
}

/** Formats one answer for display. */
export function answerInWords({ type, options = {} }: Field<CompiledCondition>, value: unknown, say: Say): string {
  if (isSentence(value)) return say(value)
  if (type === 'yes/no') return translate(value === true ? 'shared.answer.yes' : 'shared.answer.no')
  if (type === 'money') return translate('shared.answer.yuan', { amount: (Number(value) / 100).toFixed(2) })
  if (type === 'person') {
    const { name, identityNumber, phone } = value as Person
    return [name, identityNumber, phone].filter((part) => part !== '').join(' ')
  }
  if (type === 'member' || type === 'entry') return (value as Member).name
  if (type === 'files' && (value as Attached[]).length > mostOf.files)
    return translate('shared.answer.pages', { count: (value as Attached[]).length })
  if (type === 'files') return (value as Attached[]).map(({ name }) => name).join(translate('shared.confirmers.and'))
  if (type === 'spot') return groundAsText(spotsIn(value).map(rounded))
  if (type === 'outline') return translate('shared.answer.corners', { corners: spotsIn(value).length })
  if (type === 'day') return showDay(value as string, currentLanguage())
  if (type === 'account') return (value as string).replaceAll(/(\d{4})(?=\d)/g, '$1 ')
  const chosen = Array.isArray(value) ? (value as string[]) : [String(value)]
  return chosen.map((one) => (options[one] === undefined ? one : say(options[one]))).join(translate('shared.confirmers.and'))
}

/**
 * Returns whether a system-filled (`brought`) field is hidden from users. Yes/no fields always are. In a form with a custom page, so are
 * all short fields that lists do not show.
 */
const isForMachine = (form: Form<CompiledCondition>, { brought, type, listed, long }: Field<CompiledCondition>): boolean =>
  brought === true && (type === 'yes/no' || (listed !== true && long !== true && Object.values(form).some((field) => field.type === 'own')))

/** Formats the answered questions as [question, answer] pairs. */
export const answersInWords = (form: Form<CompiledCondition>, answers: Answers, say: Say): [question: string, answer: string][] =>
  [...asked(form, answers), ...Object.entries(form).filter(([, field]) => isKnown(field) && !isForMachine(form, field))].flatMap(
    ([key, field]): [string, string][] =>
      answers[key] === undefined || field.type === 'own'
        ? []
        : [[say(field.short ?? field.words), answerInWords(field, answers[key], say)]],
  )

/** The case that a complaint is about. */
export const complainedOf = ({ procedure, entries: [opening] }: CaseShown): Chosen | undefined =>
  procedure === 'service-complaint' ? [opening?.answers['about']].find(isChosen) : undefined

/** Returns the answers of a form's latest submission. */
export const latestTo = (entries: CaseShown['entries'], form: string | null): Answers =>
  entries.findLast((entry) => entry.form === form)?.answers ?? {}

/** Returns the latest answer to each question across all forms. */
const saidLast = (guide: Guide, entries: CaseShown['entries']): Answers =>
  latestOf(entries.map(({ ...said }) => ({ ...said, form: formOf(guide, said.form) })))

/** Returns a form's initial values: the latest answers to its questions. */
export const saidBefore = (guide: Guide, entries: CaseShown['entries'], form: string | null): Answers =>
  Object.fromEntries(Object.entries(saidLast(guide, entries)).filter(([key]) => key in formOf(guide, form)))

/** Formats the key agreed details, such as time and place: the fields shown in lists and the selected entries. */
export function agreedInWords(guide: Guide, entries: CaseShown['entries'], say: Say): [question: string, answer: string][] {
  const questions = Object.keys(guide.forms).flatMap((form) => Object.entries(formOf(guide, form)))
  const main = questions.filter(([, { listed, type, among = {} }]) => listed === true || (type === 'entry' && !('answered' in among)))
  return answersInWords(Object.fromEntries(main), saidLast(guide, entries), say)
}

/** Field types that are never copied to another case. */
const ownTypes: readonly string[] = ['person', 'member', 'account', 'files']

/** Returns the initial values for a similar case: the opening form's answers without people, bank accounts and files. */
export function saidAlike(guide: Guide, { entries }: CaseShown): Answers {
  const form = formOf(guide, guide.opens)
  return Object.fromEntries(
    Object.entries(saidBefore(guide, entries, guide.opens)).filter(([key]) => !ownTypes.includes(form[key]?.type ?? '')),
  )
}

/**
 * Formats an entry's answers that a different, later form changed or left empty. Examples are a regraded level or a unit that is no longer
 * needed.
 */
export function overruledIn(guide: Guide, entries: CaseShown['entries'], at: number, say: Say): [question: string, answer: string][] {
  const { form = null, answers = {} } = entries[at] ?? {}
  const later = entries.slice(at + 1).filter((entry) => entry.form !== form)
  const changed = Object.entries(answers).filter(([key, answer]) =>
    later.some((entry) => key in formOf(guide, entry.form) && JSON.stringify(entry.answers[key]) !== JSON.stringify(answer)),
  )
  return answersInWords(formOf(guide, form), Object.fromEntries(changed), say)
}

/**
 * Formats an entry's answers that differ from the previous submission of the same form. Returns all answers if that submission was
 * overridden in between. The same step taken by another party does not count as a previous submission.
 */
export function newIn(guide: Guide, entries: CaseShown['entries'], at: number, say: Say): [question: string, answer: string][] {
  const entry = entries[at]
  if (entry === undefined) return []
  const rowsOf = (answers: Answers) => answersInWords(formOf(guide, entry.form), answers, say)
  const earlier = entries.slice(0, at)
  const last = earlier.map(({ form, step, by }) => form === entry.form && (step !== entry.step || by.zh === entry.by.zh)).lastIndexOf(true)
  const before = overruledIn(guide, earlier, last, say).length > 0 ? [] : rowsOf(earlier[last]?.answers ?? {}).map(String)
  return rowsOf(entry.answers).filter((row) => !before.includes(String(row)))
}

/** Formats an entry's date, with the time if the procedure has deadlines in minutes. */
export const whenTaken = (guide: Guide | undefined, { on, at }: Pick<CaseShown['entries'][number], 'on' | 'at'>): string =>
  showUntil(on, guide?.byMinutes === true && at !== undefined ? timeOf(at) : undefined, currentLanguage())

/** Letters and digits that are hard to confuse. */
const letters = '23456789ABCDEFGHJKMNPQRSTUVWXYZ'

/** Generates the receipt code that grants access to a case. It is created on the device, and the server does not store it. */
export const newSecret = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(10)), (byte) => letters[byte % letters.length]).join('')
