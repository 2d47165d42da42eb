/** Reads and formats the form answers of a case, for both the phone app and the console. */
import type { z } from 'zod'
import type { Case } from '#contract/core/cases'
import type { getProcedure } from '#contract/core/procedures'
import type { ReturnsOf } from '#contract/operation'
import type { getShown } from '#contract/core/publicCases'
import { formatDate, formatDeadline, timeOf } from '../../dates.ts'
import { currentLanguage, translate } from '../../i18n.ts'
import {
  type Answers,
  getVisibleFields,
  type Attached,
  type CompiledCondition,
  type Chosen,
  type Field,
  type Form,
  formatCoordinates,
  isChosen,
  isDerivedField,
  mergeSubmissions,
  type Member,
  attachmentLimits,
  isLocalizedText,
  type Person,
  roundSpot,
  extractSpots,
  isEmpty,
} from '#procedures'

export type CaseDetail = z.output<typeof Case>
export type Guide = ReturnsOf<typeof getProcedure>
type Localize = (words: { zh: string; en: string }) => string

/** Returns a form by name, cast from the contract's plain data to the type that the form engine evaluates. */
export const formOf = (guide: Guide, name: string | null): Form<CompiledCondition> =>
  (guide.forms[name ?? ''] ?? {}) as unknown as Form<CompiledCondition>

/** Removes a question from the guide's opening form, for when its answer is already known. */
export function withoutQuestion(guide: Guide, key: string): Guide {
  const { [key]: _known, ...questions } = guide.forms[guide.opens] ?? {}
  return { ...guide, forms: { ...guide.forms, [guide.opens]: questions } }
}

/** Removes the question about the applicant, for users who open a case for themselves. */
export const guideForOwnCase = (guide: Guide): Guide => withoutQuestion(guide, guide.own?.asked ?? '')

/** Returns the prefilled answers for a case that is started from a published item. */
export function prefillFromPublished(published: ReturnsOf<typeof getShown> | undefined, procedure: string): Answers {
  const field = published?.leads.find((lead) => lead.procedure === procedure)?.field
  if (published === undefined || field === undefined) return {}
  return { [field]: { entryId: published.id, name: published.name, organisationId: published.organisationId } }
}

/** Formats one answer for display. */
export function formatCaseAnswer({ type, options = {} }: Field<CompiledCondition>, value: unknown, localize: Localize): string {
  if (isLocalizedText(value)) return localize(value)
  if (type === 'yes/no') return translate(value === true ? 'shared.answer.yes' : 'shared.answer.no')
  if (type === 'money') return translate('shared.answer.yuan', { amount: (Number(value) / 100).toFixed(2) })
  if (type === 'person') {
    const { name, identityNumber, phone } = value as Person
    return [name, identityNumber, phone].filter((part) => part !== '').join(' ')
  }
  if (type === 'member' || type === 'entry') return (value as Member).name
  if (type === 'files' && (value as Attached[]).length > attachmentLimits.files)
    return translate('shared.answer.pages', { count: (value as Attached[]).length })
  if (type === 'files') return (value as Attached[]).map(({ name }) => name).join(translate('shared.confirmers.and'))
  if (type === 'spot') return formatCoordinates(extractSpots(value).map(roundSpot))
  if (type === 'outline') return translate('shared.answer.corners', { corners: extractSpots(value).length })
  if (type === 'day') return formatDate(value as string, currentLanguage())
  if (type === 'account') return (value as string).replaceAll(/(\d{4})(?=\d)/g, '$1 ')
  const chosen = Array.isArray(value) ? (value as string[]) : [String(value)]
  return chosen.map((one) => (options[one] === undefined ? one : localize(options[one]))).join(translate('shared.confirmers.and'))
}

/**
 * Returns whether a system-filled (`brought`) field is hidden from users. Yes/no fields always are. In a form with a custom page, so are
 * all short fields that lists do not show.
 */
const isInternalField = (form: Form<CompiledCondition>, { brought, type, listed, long }: Field<CompiledCondition>): boolean =>
  brought === true && (type === 'yes/no' || (listed !== true && long !== true && Object.values(form).some((field) => field.type === 'own')))

/** Formats the answered questions as [question, answer] pairs. */
export const formatCaseAnswers = (
  form: Form<CompiledCondition>,
  answers: Answers,
  localize: Localize,
): [question: string, answer: string][] =>
  [
    ...getVisibleFields(form, answers),
    ...Object.entries(form).filter(([, field]) => isDerivedField(field) && !isInternalField(form, field)),
  ].flatMap(([key, field]): [string, string][] =>
    answers[key] === undefined || field.type === 'own'
      ? []
      : [[localize(field.short ?? field.words), formatCaseAnswer(field, answers[key], localize)]],
  )

/** The case that a complaint is about. */
export const findComplaintTarget = ({ procedure, entries: [opening] }: CaseDetail): Chosen | undefined =>
  procedure === 'service-complaint' ? [opening?.answers['about']].find(isChosen) : undefined

/** Returns the answers of a form's latest submission. */
export const latestFormAnswers = (entries: CaseDetail['entries'], form: string | null): Answers =>
  entries.findLast((entry) => entry.form === form)?.answers ?? {}

/** Returns the latest answer to each question across all forms. */
const currentAnswers = (guide: Guide, entries: CaseDetail['entries']): Answers =>
  mergeSubmissions(entries.map(({ ...said }) => ({ ...said, form: formOf(guide, said.form) })))

/** Returns a form's initial values: the latest answers to its questions. */
export const prefillFromEntries = (guide: Guide, entries: CaseDetail['entries'], form: string | null): Answers =>
  Object.fromEntries(Object.entries(currentAnswers(guide, entries)).filter(([key]) => key in formOf(guide, form)))

/** Formats the key agreed details, such as time and place: the fields shown in lists and the selected entries. */
export function formatAgreedDetails(
  guide: Guide,
  entries: CaseDetail['entries'],
  localize: Localize,
): [question: string, answer: string][] {
  const questions = Object.keys(guide.forms).flatMap((form) => Object.entries(formOf(guide, form)))
  const main = questions.filter(([, { listed, type, among = {} }]) => listed === true || (type === 'entry' && !('answered' in among)))
  return formatCaseAnswers(Object.fromEntries(main), currentAnswers(guide, entries), localize)
}

/** Field types that are never copied to another case. */
const uncopiedTypes: readonly string[] = ['person', 'member', 'account', 'files']

/** Returns the initial values for a similar case: the opening form's answers without people, bank accounts and files. */
export function prefillSimilarCase(guide: Guide, { entries }: CaseDetail): Answers {
  const form = formOf(guide, guide.opens)
  return Object.fromEntries(
    Object.entries(prefillFromEntries(guide, entries, guide.opens)).filter(([key]) => !uncopiedTypes.includes(form[key]?.type ?? '')),
  )
}

/**
 * Formats an entry's answers that a different, later form changed or left empty. Examples are a regraded level or a unit that is no longer
 * needed.
 */
export function formatOverriddenAnswers(
  guide: Guide,
  entries: CaseDetail['entries'],
  index: number,
  localize: Localize,
): [question: string, answer: string][] {
  const { form = null, answers = {} } = entries[index] ?? {}
  const later = entries.slice(index + 1).filter((entry) => entry.form !== form)
  const changed = Object.entries(answers).filter(([key, answer]) =>
    later.some((entry) => key in formOf(guide, entry.form) && JSON.stringify(entry.answers[key]) !== JSON.stringify(answer)),
  )
  return formatCaseAnswers(formOf(guide, form), Object.fromEntries(changed), localize)
}

/**
 * Formats an entry's answers that differ from the previous submission of the same form. Returns all answers if that submission was
 * overridden in between. The same step taken by another party does not count as a previous submission.
 */
export function formatChangedAnswers(
  guide: Guide,
  entries: CaseDetail['entries'],
  index: number,
  localize: Localize,
): [question: string, answer: string][] {
  const entry = entries[index]
  if (entry === undefined) return []
  const rowsOf = (answers: Answers) => formatCaseAnswers(formOf(guide, entry.form), answers, localize)
  const earlier = entries.slice(0, index)
  const last = earlier.map(({ form, step, by }) => form === entry.form && (step !== entry.step || by.zh === entry.by.zh)).lastIndexOf(true)
  const before = formatOverriddenAnswers(guide, earlier, last, localize).length > 0 ? [] : rowsOf(earlier[last]?.answers ?? {}).map(String)
  return rowsOf(entry.answers).filter((row) => !before.includes(String(row)))
}

/** Formats an entry's date, with the time if the procedure has deadlines in minutes. */
export const formatEntryTime = (guide: Guide | undefined, { on, at }: Pick<CaseDetail['entries'][number], 'on' | 'at'>): string =>
  formatDeadline(on, guide?.byMinutes === true && at !== undefined ? timeOf(at) : undefined, currentLanguage())

/** Letters and digits that are hard to confuse. */
const secretAlphabet = '23456789ABCDEFGHJKMNPQRSTUVWXYZ'

/** Generates the receipt code that grants access to a case. It is created on the device, and the server does not store it. */
export const newSecret = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(10)), (byte) => secretAlphabet[byte % secretAlphabet.length]).join('')

/** Names and words a form's answers for `EditConflict`. */
export const toConflictLabels = (
  form: Form<CompiledCondition>,
  localize: Localize,
): Record<string, { label: string; format: (value: unknown) => string }> =>
  Object.fromEntries(
    Object.entries(form).map(([key, field]) => [
      key,
      {
        label: localize(field.short ?? field.words),
        format: (value: unknown) => (isEmpty(value) ? '' : formatCaseAnswer(field, value, localize)),
      },
    ]),
  )
