/**
 * The workflow state machine. It derives a case's state, allowed steps and deadlines from its history entries. All functions are pure, so
 * the server, offline phones and randomised tests get the same results.
 */
import type { LocalizedText } from '#rules'
import { type CompiledCondition, isConditionTrue } from './compiledCondition.ts'
import {
  type DueDate,
  calculateDueDate,
  endsAtExactTime,
  calculateDueTime,
  type ClockPause,
  type TimeLimit,
  formatTimeLimit,
  resolveTimeLimit,
  timeLimitUnits,
} from './clock.ts'
import { type Answers, isChosen, isEmpty, mergeSubmissions } from './form.ts'
import { list, type Procedure, say, type Step, type Within } from './procedure.ts'
import { findWaiverStep } from './waiver.ts'

/** One step in a case's history. The first step is always `open`. */
export interface HistoryEntry {
  step: string
  side: string
  /** A stable id of the person who took the step. Empty for automatic steps. */
  who: string
  /** YYYY-MM-DD, Asia/Shanghai. */
  on: string
  /** ISO 8601 timestamp, if known. */
  at?: string | null
  /** The case's state after the step. */
  state: string
  /** The answers submitted with the step. */
  answers?: Answers
}

export interface CaseHistory {
  entries: readonly HistoryEntry[]
  /** The latest answer to each question. */
  answers: Answers
  /** The case's county code. */
  at: string
}

export interface StepAttempt {
  step: string
  side: string
  who: string
  on: string
  /** ISO 8601 timestamp, if known. */
  at?: string
}

type CompiledProcedure = Procedure<CompiledCondition>

export const getCaseState = ({ entries }: Pick<CaseHistory, 'entries'>): string => entries.at(-1)?.state ?? ''

/** Returns the steps that a case waits for in a state, in definition order. Excludes `anytime`, `follows` and `owed` steps. */
export const getAwaitedSteps = (
  { steps }: Pick<CompiledProcedure, 'steps'>,
  state: string,
): [name: string, step: Step<CompiledCondition>][] =>
  Object.entries(steps).filter(
    ([, { from, anytime, follows, owed }]) => (anytime ?? follows ?? owed) === undefined && list(from).includes(state),
  )

/** Returns the entries in the current state, starting with the one that entered it. */
export function entriesInCurrentState({ entries }: Pick<CaseHistory, 'entries'>): readonly HistoryEntry[] {
  const currentState = getCaseState({ entries })
  const before = entries.findLast(({ state }) => state !== currentState)
  return before === undefined ? entries : entries.slice(entries.indexOf(before) + 1)
}

/** Checks whether several sides work in parallel in this state (joint handling). */
const isJointState = ({ states, steps }: CompiledProcedure, state: string): boolean =>
  states[state]?.meanwhile === true || Object.values(steps).some(({ each, from }) => each === true && list(from).includes(state))

/** Returns the sides that work in parallel. */
const jointSides = ({ steps }: CompiledProcedure): string[] => [
  ...new Set(Object.values(steps).flatMap(({ each, by }) => (each === true ? list(by) : []))),
]

/** Returns the entries since joint handling began, starting with the one that began it. */
const entriesInJointHandling = (procedure: CompiledProcedure, { entries }: CaseHistory): readonly HistoryEntry[] =>
  entries.slice(entries.map(({ state }) => isJointState(procedure, state)).lastIndexOf(false) + 1)

/** Returns the date the case last entered a state, or undefined if it never did. */
function lastEnteredOn(entries: readonly HistoryEntry[], state: string): string | undefined {
  return entries.findLast((entry, i) => entry.state === state && entries[i - 1]?.state !== state)?.on
}

const openedOn = ({ entries }: CaseHistory): string => entries[0]?.on ?? ''

const time = (reference: Within, history: CaseHistory): TimeLimit => resolveTimeLimit(reference, { on: openedOn(history), at: history.at })

/** Returns the reason why a step is not allowed, or undefined if it is allowed. The caller must verify that `who` belongs to the side. */
export function validateStep(
  procedure: CompiledProcedure,
  history: CaseHistory,
  { step: name, side, who, on, at: now }: StepAttempt,
): LocalizedText | undefined {
  const step = procedure.steps[name]
  const { entries, answers, at } = history
  if (step === undefined) return say('该环节不存在。', 'Step not found.')
  const progress = getSideProgress(procedure, history, side)
  const isDone = progress !== undefined && !isJointState(procedure, progress.state)
  const currentState = progress === undefined || isDone ? getCaseState(history) : progress.state
  if (step.each === true && progress?.since.slice(1).some((entry) => entry.step === name && entry.side === side) === true)
    return say('本部门已完成该环节，待其他部门办理。', 'Your office has completed this step. Awaiting other offices.')
  if (isDone && step.to !== 'same') return say('本部门已办结，待其他部门办理。', 'Your office has finished. Awaiting other offices.')
  if (!list(step.from).includes(currentState)) {
    const words = procedure.states[currentState]?.words
    return say(`办件当前状态为“${words?.zh}”，无法执行该操作。`, `This action is unavailable while the status is “${words?.en}”.`)
  }
  if (!list(step.by).includes(side)) return say('该环节由其他部门办理。', 'Another office handles this step.')
  if ((step.each ?? step.leaves) === true && !isSideActive(procedure, side, history))
    return say('本单位已退回任务，重新指派后方可办理。', 'Your office declined this task and must be reassigned first.')
  if (step.each === true && who !== '' && progress?.since.some((entry) => entry.step === name && entry.who === who) === true)
    return say('您已代表其他部门办理，该环节须由其他人员办理。', 'You acted for another office. Another person must handle this step.')
  const taken = entries.filter((entry) => entry.step === name)
  if (step.most !== undefined && taken.length >= step.most)
    return say(`“${step.words.zh}”已达${step.most}次上限。`, `“${step.words.en}” has reached its limit of ${step.most}.`)
  if (!isPrerequisiteMet(step, history)) {
    const words = procedure.steps[step.notBefore?.after ?? '']?.words
    return say(`请先完成“${words?.zh}”。`, `Complete “${words?.en}” first.`)
  }
  if (step.notBefore?.time !== undefined) {
    const { after: earlier, time: wait } = step.notBefore
    const before = entries.findLast((entry) => entry.step === earlier)
    const from = before === undefined ? undefined : calculateDueDate(before.on, time(wait, history), [], at)?.day
    if (from === undefined || on < from)
      return say(`该环节最早可于${from ?? '前置环节完成后'}办理。`, `Not available before ${from ?? 'the preceding step'}.`)
  }
  const enteredAt = entriesInCurrentState(history)[0]?.at
  if (step.onlyWithin !== undefined && enteredAt && now !== undefined) {
    const limit = time(step.onlyWithin, history)
    const { zh, en } = formatTimeLimit(limit)
    if (new Date(now) > calculateDueTime(enteredAt, limit, at))
      return say(`“${step.words.zh}”须在收到后${zh}内提出，现已超期。`, `The time limit for “${step.words.en}” (${en}) has passed.`)
  }
  if (step.notWhoDid !== undefined && who !== '' && entries.some((entry) => step.notWhoDid?.includes(entry.step) && entry.who === who))
    return say('您已办理前序环节，该环节须由其他人员办理。', 'You handled an earlier step. Another person must handle this one.')
  if (who !== '' && entries.some((entry) => procedure.steps[entry.step]?.recuses === true && entry.who === who))
    return say('您已回避，该办件须由其他人员办理。', 'You are recused. Another person must handle this case.')
  if (step.onlyWhoOpened === true && who !== '' && entries[0]?.who !== who)
    return say('该操作仅限申请人本人办理。', 'Only the applicant can do this.')
  const conditions = [findObligationStart(step, history) === undefined ? step.when : undefined, step.whenBy?.[side]]
  if (conditions.some((condition) => condition !== undefined && !isConditionTrue(condition, answers)))
    return say(`当前不符合“${step.words.zh}”的条件。`, `The conditions for “${step.words.en}” are not met.`)
  return undefined
}

/**
 * Returns the history with a step appended. Check the step with `validateStep` first.
 * @param answers the answers to the step's form
 */
export function after(procedure: CompiledProcedure, history: CaseHistory, attempt: StepAttempt, answers: Answers = {}): CaseHistory {
  const step = procedure.steps[attempt.step]
  if (step === undefined) throw new Error(`no step ${attempt.step}`)
  const mergedAnswers = mergeSubmissions([
    { form: {}, answers: history.answers },
    { form: procedure.forms[step.form ?? ''] ?? {}, answers },
  ])
  const entries = [
    ...history.entries,
    { ...attempt, answers, state: calculateNextState(procedure, step, { ...history, answers: mergedAnswers }, { ...attempt, answers }) },
  ]
  return { ...history, answers: mergedAnswers, entries }
}

/** Checks that the step named in `notBefore` was taken. A `notBefore` with a waiting time passes here and is checked in `validateStep`. */
const isPrerequisiteMet = ({ notBefore }: Step<CompiledCondition>, { entries }: CaseHistory): boolean =>
  notBefore === undefined || notBefore.time !== undefined || entries.some(({ step }) => step === notBefore.after)

/** Finds the entry that made an `owed` step mandatory: the first one after which the step was possible. */
function findObligationStart({ owed, from, when }: Step<CompiledCondition>, { entries }: CaseHistory): HistoryEntry | undefined {
  if (owed === undefined) return undefined
  const mergedAnswers = {}
  return entries.find(({ state, answers }) => {
    Object.assign(mergedAnswers, answers)
    return list(from).includes(state) && (when === undefined || isConditionTrue(when, mergedAnswers))
  })
}

/** Returns the `owed` steps that are mandatory now and not yet taken. */
const getOpenObligations = ({ steps }: CompiledProcedure, history: CaseHistory): [name: string, step: Step<CompiledCondition>][] =>
  Object.entries(steps).filter(
    ([name, step]) =>
      findObligationStart(step, history) !== undefined &&
      list(step.from).includes(getCaseState(history)) &&
      !history.entries.some((entry) => entry.step === name),
  )

/** Returns the field whose answer selects the organisation for a side. */
function getSelectorField({ sides }: CompiledProcedure, name: string): string | undefined {
  const side = sides[name]
  return typeof side === 'object' && 'whose' in side ? side.whose : undefined
}

/** Returns the index of the last entry that selected the side's organisation, or -1. */
function lastSelectionIndex(procedure: CompiledProcedure, entries: readonly HistoryEntry[], side: string): number {
  const [{ forms, steps }, whose = ''] = [procedure, getSelectorField(procedure, side)]
  return entries.map(({ step }) => Object.hasOwn(forms[steps[step]?.form ?? ''] ?? {}, whose)).lastIndexOf(true)
}

/** Checks whether a step was taken by a side or on its behalf. */
function isEntryForSide(procedure: CompiledProcedure, { answers }: CaseHistory, entry: HistoryEntry, side: string): boolean {
  const targetField = procedure.steps[entry.step]?.for
  if (targetField === undefined) return entry.side === side
  const [named, own] = [entry.answers?.[targetField], answers[getSelectorField(procedure, side) ?? '']]
  return !isChosen(named) || (isChosen(own) && own.entryId === named.entryId)
}

/** Checks whether a side takes part in the case. A `whose` side takes part from its selection until it leaves; other sides always do. */
export function isSideActive(procedure: CompiledProcedure, side: string, history: CaseHistory): boolean {
  const whose = getSelectorField(procedure, side)
  if (whose === undefined) return true
  const since = history.entries.slice(lastSelectionIndex(procedure, history.entries, side) + 1)
  const hasLeft = since.some((entry) => procedure.steps[entry.step]?.leaves === true && isEntryForSide(procedure, history, entry, side))
  return !hasLeft && !isEmpty(history.answers[whose])
}

/** Returns the state that a step leads to, given the answers. */
function resolveTargetState({ to }: Pick<Step<CompiledCondition>, 'to'>, from: string, answers: Answers): string {
  const state = typeof to === 'string' ? to : to.find(({ when }) => when === undefined || isConditionTrue(when, answers))?.to
  return state === undefined || state === 'same' ? from : state
}

/** A side's own state, and the entries since its clock started, beginning with the one that started it. */
interface SideProgress {
  state: string
  since: readonly HistoryEntry[]
}

/** Returns one side's own progress during joint handling. Undefined for other sides and outside joint handling. */
function getSideProgress(procedure: CompiledProcedure, history: CaseHistory, side: string): SideProgress | undefined {
  if (!isJointState(procedure, getCaseState(history)) || !jointSides(procedure).includes(side) || !isSideActive(procedure, side, history))
    return undefined
  const all = entriesInJointHandling(procedure, history)
  const chosen = Math.max(0, lastSelectionIndex(procedure, all, side))
  const [call, ...later] = all.slice(chosen)
  if (call === undefined) return undefined
  const isReselected = procedure.states[all[chosen - 1]?.state ?? '']?.meanwhile === true
  const begun = isReselected ? progressAfterReselection(procedure, history, side, call) : { state: all[0]?.state ?? '', since: [call] }
  let { state } = begun
  for (const entry of later) {
    const step = procedure.steps[entry.step]
    if (step !== undefined && isEntryForSide(procedure, history, entry, side) && (step.each ?? list(step.from).includes(state)))
      state = resolveTargetState(step, state, history.answers)
  }
  return { state, since: [...begun.since.slice(0, 1), ...later] }
}

/**
 * Returns the starting progress of a side selected by the step that leaves a `meanwhile` state. The same unit may have been on another side
 * before, and keeps the progress it made there.
 */
function progressAfterReselection(procedure: CompiledProcedure, history: CaseHistory, side: string, choice: HistoryEntry): SideProgress {
  const { forms, opens, states, steps } = procedure
  const entries = history.entries.slice(0, history.entries.indexOf(choice))
  const submissions = entries.map(({ step, answers = {} }) => ({ form: forms[(steps[step] ?? opens).form ?? ''] ?? {}, answers }))
  const before = { ...history, entries, answers: mergeSubmissions(submissions) }
  const unitOn = (name: string, { answers }: CaseHistory) => [answers[getSelectorField(procedure, name) ?? '']].find(isChosen)?.entryId
  const previousSide = jointSides(procedure).find((name) => unitOn(name, before) === unitOn(side, history))
  const progress = previousSide === undefined ? undefined : getSideProgress(procedure, before, previousSide)
  const state = resolveTargetState(steps[choice.step] ?? { to: 'same' }, choice.state, history.answers)
  const order = Object.keys(states)
  return progress !== undefined && order.indexOf(progress.state) >= order.indexOf(state) ? progress : { state, since: [choice] }
}

/**
 * Calculates the case's state after a step.
 * @param history includes the step's answers, but not its entry
 */
function calculateNextState(
  procedure: CompiledProcedure,
  step: Step<CompiledCondition>,
  history: CaseHistory,
  entry: Omit<HistoryEntry, 'state'>,
): string {
  const currentState = getCaseState(history)
  const to = resolveTargetState(step, currentState, history.answers)
  const isForAll = (step.each ?? step.leaves ?? step.for) === undefined && to !== currentState
  const isMeanwhile = procedure.states[currentState]?.meanwhile === true
  if (isMeanwhile && !isForAll) return currentState
  if (isForAll && !(isMeanwhile && isJointState(procedure, to))) return to
  const now = { ...history, entries: [...history.entries, { ...entry, state: currentState }] }
  const reached = jointSides(procedure).flatMap((side) => getSideProgress(procedure, now, side)?.state ?? [])
  return Object.keys(procedure.states).find((state) => reached.includes(state) && isJointState(procedure, state)) ?? reached[0] ?? to
}

/** Lists the people who have taken one of these joint steps (`each`) for another side, and so may not take it for this one. */
export function listJointStepActors(procedure: CompiledProcedure, history: CaseHistory, side: string, steps: readonly string[]): string[] {
  const joint = steps.filter((name) => procedure.steps[name]?.each === true)
  const entries = joint.length === 0 ? [] : (getSideProgress(procedure, history, side)?.since ?? [])
  return entries.flatMap(({ step, who }) => (who !== '' && joint.includes(step) ? [who] : []))
}

/** Returns the sides that must act next, each with its steps. A side that has only optional steps is not included. */
export function getAwaitedSides(procedure: CompiledProcedure, history: CaseHistory): Map<string, string[]> {
  const currentState = getCaseState(history)
  const sides = new Map<string, string[]>()
  if (procedure.states[currentState]?.end !== undefined) return sides
  const ahead = isJointState(procedure, currentState)
    ? Object.keys(procedure.states).filter((state) => state !== currentState && isJointState(procedure, state))
    : []
  const wait = (side: string, name: string) => sides.set(side, [...(sides.get(side) ?? []), name])
  for (const state of [currentState, ...ahead])
    for (const [name, step] of getAwaitedSteps(procedure, state))
      for (const side of list(step.by)) {
        if (procedure.sides[side] === 'machine' || !isSideActive(procedure, side, history) || !isPrerequisiteMet(step, history)) continue
        if ((getSideProgress(procedure, history, side)?.state ?? currentState) === state) wait(side, name)
      }
  for (const [name, { by }] of getOpenObligations(procedure, history)) for (const side of list(by)) wait(side, name)
  return sides
}

/**
 * Checks whether a state only waits for an agreed date, such as the day of a visit. Unlike a reply with a deadline, its steps can still be
 * recorded after that date.
 */
export function isScheduledState(procedure: CompiledProcedure, state: string): boolean {
  const { until, otherwise = [] } = procedure.states[state] ?? {}
  const [passes, ...more] = list(otherwise)
  const next = procedure.steps[passes ?? '']?.to
  const awaited = getAwaitedSteps(procedure, state).filter(([name]) => name !== passes)
  if (until === undefined || typeof next !== 'string' || more.length > 0 || awaited.length === 0) return false
  return awaited.every(([, { from }]) => list(from).includes(next))
}

/** A side's pending action and its deadline. */
export interface PendingAction {
  /** The name of the side's state, or of the `owed` step that it must take. */
  stands: string
  /** Index of the entry that started the clock. */
  since: number
  /** Null if there is no time limit. */
  due: DueDate | null
  /** The exact deadline, for limits in minutes or hours. */
  moment: Date | undefined
  /** The time limit, if it is not only an answered date. */
  limit?: TimeLimit
}

/** Returns the label of the state or `owed` step named by `stands`. */
export const getPendingActionLabel = ({ states, steps, words }: CompiledProcedure, stands: string): LocalizedText =>
  states[stands]?.words ?? steps[stands]?.owed?.words ?? words

/** Returns a state's time limit including extensions, or undefined if it has none. */
function getStateTimeLimit(procedure: CompiledProcedure, history: CaseHistory, { state, since }: SideProgress): TimeLimit | undefined {
  const { within: usual, varies, timed = [] } = procedure.states[state] ?? {}
  const within = varies?.times[String(history.answers[varies.by])] ?? usual
  const [n, answered] = timed.map((key) => history.answers[key])
  const unit = timeLimitUnits.find((each) => each === answered)
  const budget = typeof n === 'number' && unit !== undefined ? { n, unit } : within && time(within, history)
  return budget && addExtensions(procedure, history, budget, since)
}

/** Calculates the deadline of a time limit that started with the given entry. */
function calculateDeadline(
  history: CaseHistory,
  first: HistoryEntry | undefined,
  budget: TimeLimit | undefined,
): Omit<PendingAction, 'stands'> {
  const since = first === undefined ? 0 : history.entries.indexOf(first)
  if (first === undefined || budget === undefined) return { since, due: null, moment: undefined }
  const at = endsAtExactTime(budget) ? first.at : undefined
  return {
    since,
    due: calculateDueDate(at ?? first.on, budget, [], history.at),
    moment: at ? calculateDueTime(at, budget, history.at) : undefined,
    limit: budget,
  }
}

/**
 * Returns the pending action of one side, or of the case's state if no side is given. A date answered for `until` is the deadline, unless
 * `within` ends earlier or `least` ends later.
 */
export function getPendingAction(procedure: CompiledProcedure, history: CaseHistory, side = ''): PendingAction {
  const [name, step] = getOpenObligations(procedure, history).find(([, { by }]) => list(by).includes(side)) ?? []
  if (name !== undefined && step?.owed !== undefined)
    return { stands: name, ...calculateDeadline(history, findObligationStart(step, history), time(step.owed.within, history)) }
  const progress = getSideProgress(procedure, history, side) ?? { state: getCaseState(history), since: entriesInCurrentState(history) }
  const { until, least, rest } = procedure.states[progress.state] ?? {}
  const limit = {
    stands: progress.state,
    ...calculateDeadline(history, progress.since[0], getStateTimeLimit(procedure, history, progress)),
  }
  if (rest === true) return { ...limit, due: calculateCaseClocks(procedure, history)[0]?.due ?? null }
  const day = history.answers[until ?? '']
  if (typeof day !== 'string' || (limit.due !== null && limit.due.day < day)) return limit
  const soonest = calculateDeadline(
    history,
    progress.since[0],
    least && addExtensions(procedure, history, time(least, history), progress.since),
  ).due
  return { ...limit, due: soonest !== null && day < soonest.day ? soonest : { day, provisional: false } }
}

/** Returns the pending actions of all sides, or that of the state if no side must act. */
function getPendingActions(procedure: CompiledProcedure, history: CaseHistory): PendingAction[] {
  const sides = [...getAwaitedSides(procedure, history).keys()]
  return (sides.length === 0 ? [''] : sides).map((side) => getPendingAction(procedure, history, side))
}

/** Returns the earliest due date of the pending actions, or null if there is none. */
export const getEarliestDueDate = (procedure: CompiledProcedure, history: CaseHistory): DueDate | null =>
  getPendingActions(procedure, history)
    .flatMap(({ due }) => due ?? [])
    .toSorted((a, b) => a.day.localeCompare(b.day))[0] ?? null

/** Returns the earliest exact deadline, or undefined if no running limit is in minutes or hours. */
export const getEarliestDueTime = (procedure: CompiledProcedure, history: CaseHistory): Date | undefined =>
  getPendingActions(procedure, history)
    .flatMap(({ moment }) => moment ?? [])
    .toSorted((a, b) => a.getTime() - b.getTime())[0]

/** Adds the extensions granted by these entries to a time limit. */
function addExtensions(procedure: CompiledProcedure, history: CaseHistory, budget: TimeLimit, entries: readonly HistoryEntry[]): TimeLimit {
  const more = entries.flatMap(({ step }) => procedure.steps[step]?.extends ?? []).map((reference) => time(reference, history))
  return { ...budget, n: more.filter(({ unit }) => unit === budget.unit).reduce((sum, { n }) => sum + n, budget.n) }
}

/** Returns the name of the machine side that may take a step, or an empty string. */
export const getMachineSide = ({ steps, sides }: Pick<CompiledProcedure, 'steps' | 'sides'>, step: string): string =>
  list(steps[step]?.by ?? []).find((name) => sides[name] === 'machine') ?? ''

/** Returns the automatic step that is due on this day, if any. */
export function findDueMachineStep(procedure: CompiledProcedure, history: CaseHistory, today: string): string | undefined {
  const state = procedure.states[getCaseState(history)]
  const waiver = state?.waiver && findWaiverStep(state, { on: entriesInCurrentState(history)[0]?.on ?? today, at: history.at })
  if (waiver !== undefined || state?.otherwise === undefined) return waiver
  const { due } = getPendingAction(procedure, history)
  if ((state.within ?? state.until) !== undefined && (due === null || due.day >= today)) return undefined
  const steps = list(state.otherwise)
  const isPossible = (step: string) =>
    validateStep(procedure, history, { step, side: getMachineSide(procedure, step), who: '', on: today }) === undefined
  return steps.find(isPossible) ?? steps.at(-1)
}

export interface CaseClock {
  words: LocalizedText
  /** The start date, or null if the clock has not started. */
  since: string | null
  time: TimeLimit
  within: Within
  /** Null before the clock starts and while it is paused. */
  due: DueDate | null
  /** The pauses since the start. They do not count towards the limit. */
  stops: readonly ClockPause[]
  /** The reason for the current pause. */
  stopped: LocalizedText | null
}

/** Calculates the case's overall clocks (`Procedure.whole`). The promised limit comes first. */
export function calculateCaseClocks(procedure: CompiledProcedure, history: CaseHistory): CaseClock[] {
  const { entries, at } = history
  const stops = entries.flatMap((entry, i): ClockPause[] => {
    if (procedure.states[entry.state]?.stops === undefined || entries[i - 1]?.state === entry.state) return []
    return [{ from: entry.on, until: entries.slice(i + 1).find(({ state }) => state !== entry.state)?.on ?? null }]
  })
  return procedure.whole.map(({ words, since: begins, within }) => {
    const first = entries.findIndex(({ state }) => list(begins).includes(state))
    const { asOf } = procedure.steps[entries[first]?.step ?? ''] ?? {}
    const since = asOf === undefined ? entries[first]?.on : lastEnteredOn(entries.slice(0, first), asOf)
    const budget = addExtensions(procedure, history, time(within, history), entries)
    // A case that is already overdue stays overdue when a pause begins.
    const open = stops.find(({ until }) => until === null)
    const running =
      since === undefined
        ? null
        : calculateDueDate(
            since,
            budget,
            stops.filter((stop) => stop !== open),
            at,
          )
    const due = open === undefined || (running !== null && running.day < open.from) ? running : null
    const stopped = since !== undefined && due === null ? (procedure.states[getCaseState(history)]?.stops ?? null) : null
    return {
      words,
      since: since ?? null,
      time: budget,
      within,
      due,
      stops: stops.filter(({ from }) => since !== undefined && from >= since),
      stopped,
    }
  })
}
