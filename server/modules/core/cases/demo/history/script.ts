/** Scripts of demo cases. A script tells a case to its end and is replayed up to today, so a recent case is still in progress. */
import { randomUUID } from 'node:crypto'
import { demoPersonName } from '#modules/directory/registers'
import type { Node } from '#platform'
import {
  after,
  type Answers,
  type CaseHistory,
  type Chosen,
  findDueMachineStep,
  findViolation,
  getCaseState,
  getPendingAction,
  isOfOrganisation,
  list,
  type Person,
  validateStep,
  withDerivedAnswers,
} from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { addDays, checkCharacter, dayOf } from '#rules'
import type { CaseDetail, EntryRow } from '../../caseDetail.ts'

/** A step, taken by the first side that may take it unless one is given. `day` counts from the opening. */
export type ScriptStep = readonly [step: string, day: number, answers?: Answers, side?: string]

export interface CaseScript {
  /** Needed only if another case refers to this one. */
  id?: string
  procedure: string
  /** The owner of the case, or the office that opened it. */
  at?: Node
  area?: string
  /** The opening day. */
  on: string
  answers: Answers
  steps: readonly ScriptStep[]
}

/** Moves a Saturday or Sunday by two days, forwards or backwards. */
export const toWeekday = (day: string, direction: 1 | -1 = -1): string =>
  new Date(day).getUTCDay() % 6 === 0 ? addDays(day, 2 * direction) : day

/** Returns the n-th value, starting again after the last. */
export const cycle = <T>(values: readonly T[], n: number): T => values[n % values.length] as T

/** Splits a text table into lines, and those at ` | `. */
export const parseTable = (table: string): string[][] =>
  table
    .trim()
    .split('\n')
    .map((line) => line.split(' | '))

export const placeChoice = ({ id, name }: Pick<Node, 'id' | 'name'>): Chosen => ({ entryId: id, name, organisationId: id })

/** Builds a fictitious person of at least this age on a day. No real identity number has this area code. */
export function demoPerson(n: number, age: number, on: string): Person {
  const born = addDays(on, -366 * age - ((n * 37) % 2900)).replaceAll('-', '')
  const digits = `530000${born}${100 + (n % 800)}`
  return { name: demoPersonName(n), identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' }
}

/**
 * Replays a script up to now, and adds the automatic steps that fell due.
 * @throws Error if the procedure does not allow a step or its answers
 */
export function replayScript(script: CaseScript, now: Date): Pick<CaseDetail, 'defined' | 'life' | 'rows'> {
  const defined = findProcedure(script.procedure)
  if (defined === undefined) throw new Error(`no procedure ${script.procedure}`)
  const today = dayOf(now)
  const rows: EntryRow[] = []
  let life: CaseHistory = { entries: [], answers: {}, at: script.area?.slice(0, 6) ?? script.at?.county ?? '' }
  const staff = Number.parseInt(script.at?.id.slice(0, 3) ?? '0', 16)
  const firstMinute = (JSON.stringify(script.answers).length * 13 + Number(script.on.slice(8)) * 29) % 110
  const attempt = (step: string, on: string, side = list((defined.steps[step] ?? defined.opens).by)[0] ?? '') => {
    const time = Date.parse(`${on}T08:40:00+08:00`) + (firstMinute + rows.length * 9) * 60_000
    return { step, side, on, who: `${rows.length}`, at: new Date(Math.min(time, now.getTime())).toISOString() }
  }
  const take = (act: ReturnType<typeof attempt>, given: Answers) => {
    const { step, side, on, at } = act
    const form = defined.forms[(defined.steps[step] ?? defined.opens).form ?? ''] ?? {}
    const entries = Object.entries(given)
    const violation = findViolation(form, Object.fromEntries(entries.filter(([key]) => !form[key]?.brought)), {}, life.answers)
    if (violation !== undefined) throw new Error(`${defined.code} ${step} ${violation.key}: ${violation.sentence.en}`)
    const answers = withDerivedAnswers(form, given, on, Object.fromEntries(entries.filter(([key]) => form[key]?.brought)))
    life = step === 'open' ? { ...life, answers, entries: [{ ...act, state: defined.opens.state }] } : after(defined, life, act, answers)
    const actor = defined.sides[side]
    const byName = isOfOrganisation(defined) && typeof actor === 'object' && 'may' in actor ? demoPersonName(staff + rows.length) : null
    rows.push({ id: randomUUID(), step, side, on, at, nodeId: null, accountId: null, byName, state: getCaseState(life), answers })
  }
  const notBeforeLastStep = (day: string) => [day, rows.at(-1)?.on ?? day].toSorted()[1] ?? day
  const catchUp = (day: string) => {
    for (let step = findDueMachineStep(defined, life, day); step !== undefined; step = findDueMachineStep(defined, life, day)) {
      const { due } = getPendingAction(defined, life)
      take(attempt(step, notBeforeLastStep(due === null ? script.on : addDays(due.day, 1))), {})
    }
  }
  take(attempt('open', script.on), script.answers)
  for (const [step, day, answers = {}, side] of script.steps) {
    const on = notBeforeLastStep(day === 0 ? script.on : toWeekday(addDays(script.on, day), 1))
    if (on > today) break
    if (validateStep(defined, life, attempt(step, on, side)) !== undefined) {
      catchUp(on)
      const refusal = validateStep(defined, life, attempt(step, on, side))
      if (refusal !== undefined) throw new Error(`${defined.code} ${step}: ${refusal.en}`)
    }
    take(attempt(step, on, side), answers)
  }
  catchUp(today)
  return { defined, life, rows }
}
