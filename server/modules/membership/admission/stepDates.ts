/** Checks that step dates are in a valid order, both when a date is entered and when it is corrected. */
import type { EntryRow, CaseDetail } from '#modules/core/cases'
import { domainError, validationError } from '#platform'
import { type Answers, latestOf } from '#procedures'
import { adultFrom, approvalBy, type LocalizedText, targetFrom } from '#rules'
import { defined, earliestOf, said, say, type Way } from './progress.ts'

type Row = Pick<EntryRow, 'step' | 'side' | 'answers'>

const formOf = (step: string) => defined.forms[defined.steps[step]?.form ?? ''] ?? {}
export const answersAfter = (rows: readonly Row[]): Answers => latestOf(rows.map(({ step, answers }) => ({ form: formOf(step), answers })))

/** @throws DomainError DATES_DISAGREE if the candidate was under age on that day */
export function mustBeAdult(bornOn: string, day: string, county: string, path: string): void {
  const { day: from, sentence } = adultFrom(bornOn, { on: day, at: county })
  if (day < from) throw validationError('DATES_DISAGREE', path, sentence.zh, sentence.en)
}

/** Finds the answer of a step whose date is too early or too late. `way` is the admission as it was before the step. */
export function outOfTime(step: string, way: Omit<Way, 'state'>, answers: Answers): { key: string; sentence: LocalizedText } | undefined {
  if (step === 'join' && said(answers, 'targetOn') !== '') {
    const { day, sentence } = targetFrom(said(answers, 'activistOn'), way.county)
    if (said(answers, 'targetOn') < day) return { key: 'targetOn', sentence }
  }
  const earliest = earliestOf(step, way)
  const days = Object.entries(formOf(step)).flatMap(([key, { type }]) => (type === 'day' && said(answers, key) !== '' ? [key] : []))
  const key = days.find((one) => said(answers, one) < (earliest?.day ?? ''))
  if (earliest !== null && key !== undefined) return { key, sentence: earliest.sentence }
  if (step !== 'approve') return undefined
  const { day, atTheLatest, sentence } = approvalBy(said(way.answers, 'admittedOn'), way.county)
  const [on, { zh, en }] = [said(answers, 'approvedOn'), sentence]
  if (on > atTheLatest) return { key: 'approvedOn', sentence: say(`${zh}。请点“退回支部重新办”。`, `${en}. Send it back to the branch.`) }
  const lacksReason = on > day && said(answers, 'delay') === ''
  return lacksReason ? { key: 'delay', sentence: say(`请写明特殊情况。${zh}`, `Give the special reason. ${en}`) } : undefined
}

export const isCorrection = (step: string): boolean => step === 'amend' || step === 'rectify'

const givenAt = (rows: readonly Row[], key: string): number =>
  rows.findLastIndex(({ step, answers }) => !isCorrection(step) && answers[key] !== undefined)

/** Applies each date correction to its original entry and removes the correction entries. */
export function asCorrected<R extends Row>(rows: readonly R[]): R[] {
  return rows.reduce((kept: R[], row) => {
    if (!isCorrection(row.step)) return [...kept, row]
    const key = said(row.answers, 'which')
    const at = givenAt(kept, key)
    return kept.map((one, n) => (n === at ? { ...one, answers: { ...one.answers, [key]: row.answers['day'] } } : one))
  }, [])
}

/** Lists the recorded dates that this step can correct. A branch can correct only its own dates, and only until the committee next acts. */
export function correctable({ rows, life }: CaseDetail, step: string): Record<string, LocalizedText> {
  const isOwn = (at: number) => rows[at]?.side === 'branch' && rows.slice(at).every(({ side }) => side !== 'committee')
  const all = Object.entries(formOf(step)['which']?.options ?? {})
  return Object.fromEntries(all.filter(([key]) => key in life.answers && (step === 'rectify' || isOwn(givenAt(rows, key)))))
}

/** Validates every step from the corrected one onwards with the new date. @throws DomainError WRONG_STATE, DATES_DISAGREE */
export function mustBearCorrection(whole: CaseDetail, step: string, answers: Answers): void {
  const key = said(answers, 'which')
  if (!(key in whole.life.answers))
    throw domainError('WRONG_STATE', '这一步还没有登记日子，请另选一步。', 'That step has no day yet; choose another.')
  if (!(key in correctable(whole, step)))
    throw domainError('WRONG_STATE', '党委已经按这个日子办过，请党委更正。', 'The committee has relied on that day; ask it to correct it.')
  const rows = asCorrected<Row>([...whole.rows, { step, side: '', answers }])
  for (const [n, row] of [...rows.entries()].slice(givenAt(rows, key))) {
    const { sentence } = outOfTime(row.step, { answers: answersAfter(rows.slice(0, n)), county: whole.county }, row.answers) ?? {}
    const { words = defined.words } = defined.steps[row.step] ?? {}
    if (sentence === undefined) continue
    const [zh, en] = [`这样改，“${words.zh}”就不合规定：${sentence.zh}`, `Then “${words.en}” would break the rules: ${sentence.en}`]
    throw validationError('DATES_DISAGREE', 'body.answers.day', zh, en)
  }
}
