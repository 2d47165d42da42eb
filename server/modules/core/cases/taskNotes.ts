/** The notes of case tasks. Pages add the deadline, which makes a sentence: 郭敏兰（转入单位：金水河镇党委），应于1月25日前办理。 */
import { type Answers, type CompiledCondition, isChosen, type Procedure } from '#procedures'
import { formatDay, isDay, type LocalizedText } from '#rules'
import { shortenSubject } from './lists/subjects.ts'
import { formatStillWaiting } from './workflow/overdue.ts'

type Defined = Procedure<CompiledCondition>

const maxDetails = 2

const findField = ({ forms }: Defined, key: string) => Object.values(forms).find((form) => Object.hasOwn(form, key))?.[key]

/** Returns the label of a selected option, or else the answer itself, without a final full stop because the sentence goes on. */
export function formatAnswer(defined: Defined, key: string, answer: string): LocalizedText {
  const typed = shortenSubject(answer.trimEnd().replace(/[。．.，,；;]$/, ''))
  return findField(defined, key)?.options?.[answer] ?? { zh: typed, en: typed }
}

/** A field whose label is a question, such as 哪天参观？, and that has no short name, is shown without it. */
const hasLabel = ({ field }: { field: { words: LocalizedText } }): boolean => !field.words.zh.includes('？')

/** Describes several cases that share a task. It names no person, because the reader may be excluded from one of the cases. */
export const describeGroup = (count: number, until: string | null): LocalizedText =>
  until === null
    ? { zh: `共${count}件，请逐件查看。`, en: `There are ${count}. Open them one by one.` }
    : { zh: `${count}件中最早到期的一件`, en: `The first of ${count}` }

/**
 * Names the subject of a case, which is its person or else its first text, and up to two more answers in brackets.
 * @param row `name` is the person, and `late` names the overdue offices
 * @param until the due date shown next to the task
 */
export function describeCase(
  defined: Defined,
  { stands, name, late }: { stands: string; name: string | null; late?: string | null },
  listedAnswers: Answers,
  until: string | null,
  today: string,
): LocalizedText {
  const { until: dueBy, within } = defined.states[stands] ?? {}
  const answers = Object.entries(listedAnswers).flatMap(([key, answer]) => {
    const [text, field] = [isChosen(answer) ? answer.name : answer, findField(defined, key)]
    const repeatsDueDate = key === dueBy && within === undefined && text === until
    if (typeof text !== 'string' || field === undefined || repeatsDueDate || [name, late, ''].includes(text)) return []
    const words = hasLabel({ field }) ? field.words : (field.short ?? field.words)
    return [{ field: { ...field, words }, value: isDay(text) ? formatDay(text, today) : formatAnswer(defined, key, text) }]
  })
  // Equal answers, such as a start and an end date, are given once.
  const distinct = answers.filter(({ value }, n) => answers.findIndex((other) => other.value.zh === value.zh) === n)
  const first = name ? undefined : distinct.find(({ field }) => field.type === 'text' || field.type === 'entry')
  // A bare 是 or 否 says nothing.
  const details = distinct.filter((each) => each !== first && (hasLabel(each) || each.value.zh.length > 1)).slice(0, maxDetails)
  function write(language: keyof LocalizedText, [colon, comma, open, close]: readonly string[]): string {
    const subject = name ?? first?.value[language]
    const labelled = details.map((each) => (hasLabel(each) ? each.field.words[language] + colon : '') + each.value[language]).join(comma)
    const about = subject && labelled ? `${subject}${open}${labelled}${close}` : subject || labelled
    return [about, late && formatStillWaiting(late)[language]].filter(Boolean).join(comma)
  }
  return { zh: write('zh', ['：', '，', '（', '）']), en: write('en', [': ', ', ', ' (', ')']) }
}
