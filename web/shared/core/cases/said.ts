/** What cases say, in words: answers by the fields of their form, days, numbers. The same on phone and console. */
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

/** The contract tells fields as plain data; here they are run. */
export const formOf = (guide: Guide, name: string | null): Form<CompiledCondition> =>
  (guide.forms[name ?? ''] ?? {}) as unknown as Form<CompiledCondition>

/** The guide without a question of its opening whose answer is known. */
export function without(guide: Guide, key: string): Guide {
  const { [key]: _known, ...questions } = guide.forms[guide.opens] ?? {}
  return { ...guide, forms: { ...guide.forms, [guide.opens]: questions } }
}

/** The guide as somebody needs it who opens a case for themselves: they are not asked who they are. */
export const forOneself = (guide: Guide): Guide => without(guide, guide.own?.asked ?? '')

/** What is answered already when somebody begins something about what they have read. */
export function knownFrom(shown: ReturnsOf<typeof getShown> | undefined, procedure: string): Answers {
  const field = shown?.leads.find((lead) => lead.procedure === procedure)?.field
  if (shown === undefined || field === undefined) return {}
  return { [field]: { entryId: shown.id, name: shown.name, organisationId: shown.organisationId } }
}

/** One answer as people read it. */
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

/** What only steers the case: a yes or no that was brought, and where a page of its own shows the form, all that is short and not in lists. */
const isForMachine = (form: Form<CompiledCondition>, { brought, type, listed, long }: Field<CompiledCondition>): boolean =>
  brought === true && (type === 'yes/no' || (listed !== true && long !== true && Object.values(form).some((field) => field.type === 'own')))

/** Questions that were answered, with their answers. */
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

/** What was said last in a form, however often it was sent. */
export const latestTo = (entries: CaseShown['entries'], form: string | null): Answers =>
  entries.findLast((entry) => entry.form === form)?.answers ?? {}

/** What holds now: the latest answer to each question, in whatever form. */
const saidLast = (guide: Guide, entries: CaseShown['entries']): Answers =>
  latestOf(entries.map(({ ...said }) => ({ ...said, form: formOf(guide, said.form) })))

/** With what a form comes filled in: what was said last to its questions. */
export const saidBefore = (guide: Guide, entries: CaseShown['entries'], form: string | null): Answers =>
  Object.fromEntries(Object.entries(saidLast(guide, entries)).filter(([key]) => key in formOf(guide, form)))

/** What was agreed, such as when and where: what lists show, and what was chosen. */
export function agreedInWords(guide: Guide, entries: CaseShown['entries'], say: Say): [question: string, answer: string][] {
  const questions = Object.keys(guide.forms).flatMap((form) => Object.entries(formOf(guide, form)))
  const main = questions.filter(([, { listed, type, among = {} }]) => listed === true || (type === 'entry' && !('answered' in among)))
  return answersInWords(Object.fromEntries(main), saidLast(guide, entries), say)
}

/** What belongs to one case alone. */
const ownTypes: readonly string[] = ['person', 'member', 'account', 'files']

/** With what another one like it begins: all that was said, but not of whom. */
export function saidAlike(guide: Guide, { entries }: CaseShown): Answers {
  const form = formOf(guide, guide.opens)
  return Object.fromEntries(
    Object.entries(saidBefore(guide, entries, guide.opens)).filter(([key]) => !ownTypes.includes(form[key]?.type ?? '')),
  )
}

/** What an entry said that another form has answered differently since, or left empty: a level that was judged anew, a unit that need not go. */
export function overruledIn(guide: Guide, entries: CaseShown['entries'], at: number, say: Say): [question: string, answer: string][] {
  const { form = null, answers = {} } = entries[at] ?? {}
  const later = entries.slice(at + 1).filter((entry) => entry.form !== form)
  const changed = Object.entries(answers).filter(([key, answer]) =>
    later.some((entry) => key in formOf(guide, entry.form) && JSON.stringify(entry.answers[key]) !== JSON.stringify(answer)),
  )
  return answersInWords(formOf(guide, form), Object.fromEntries(changed), say)
}

/**
 * What an entry said that the same form had not said before; all of it, where that was overruled in between. Who takes the same step as another speaks for
 * themselves.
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

/** The day of an entry, with its time where minutes count. */
export const whenTaken = (guide: Guide | undefined, { on, at }: Pick<CaseShown['entries'][number], 'on' | 'at'>): string =>
  showUntil(on, guide?.byMinutes === true && at !== undefined ? timeOf(at) : undefined, currentLanguage())

/** Letters and digits that nobody takes for one another. */
const letters = '23456789ABCDEFGHJKMNPQRSTUVWXYZ'

/** What opens a case to whoever holds its receipt; made on the device, and never kept by the platform. */
export const newSecret = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(10)), (byte) => letters[byte % letters.length]).join('')
