/**
 * The workflow state machine. It derives a case's state, allowed steps and deadlines from its history entries. All functions are pure, so
 * the server, offline phones and randomised tests get the same results.
 */
import type { LocalizedText } from '#rules'
import { type CompiledCondition, holds } from './compiledCondition.ts'
import { type Due, dueAfter, isExact, momentAfter, type Stop, type Time, timeInWords, timeOf, units } from './clock.ts'
import { type Answers, isChosen, isEmpty, latestOf } from './form.ts'
import { list, type Procedure, say, type Step, type Within } from './procedure.ts'

/** One step in a case's history. The first step is always `open`. */
export interface Entry {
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

export interface Life {
  entries: readonly Entry[]
  /** The latest answer to each question. */
  answers: Answers
  /** The case's county code. */
  at: string
}

export interface Act {
  step: string
  side: string
  who: string
  on: string
  /** ISO 8601 timestamp, if known. */
  at?: string
}

type Defined = Procedure<CompiledCondition>

export const stateOf = ({ entries }: Pick<Life, 'entries'>): string => entries.at(-1)?.state ?? ''

/** Returns the steps that a case waits for in a state, in definition order. Excludes `anytime`, `follows` and `owed` steps. */
export const stepsAt = ({ steps }: Pick<Defined, 'steps'>, state: string): [name: string, step: Step<CompiledCondition>][] =>
  Object.entries(steps).filter(
    ([, { from, anytime, follows, owed }]) => (anytime ?? follows ?? owed) === undefined && list(from).includes(state),
  )

/** Returns the entries in the current state, starting with the one that entered it. */
export function sinceHere({ entries }: Pick<Life, 'entries'>): readonly Entry[] {
  const here = stateOf({ entries })
  const before = entries.findLast(({ state }) => state !== here)
  return before === undefined ? entries : entries.slice(entries.indexOf(before) + 1)
}

/** Checks whether several sides work in parallel in this state (joint handling). */
const isJoint = ({ states, steps }: Defined, state: string): boolean =>
  states[state]?.meanwhile === true || Object.values(steps).some(({ each, from }) => each === true && list(from).includes(state))

/** Returns the sides that work in parallel. */
const jointSides = ({ steps }: Defined): string[] => [
  ...new Set(Object.values(steps).flatMap(({ each, by }) => (each === true ? list(by) : []))),
]

/** Returns the entries since joint handling began, starting with the one that began it. */
const sinceCalled = (procedure: Defined, { entries }: Life): readonly Entry[] =>
  entries.slice(entries.map(({ state }) => isJoint(procedure, state)).lastIndexOf(false) + 1)

/** Returns the date the case last entered a state, or undefined if it never did. */
function cameInto(entries: readonly Entry[], state: string): string | undefined {
  return entries.findLast((entry, i) => entry.state === state && entries[i - 1]?.state !== state)?.on
}

const openedOn = ({ entries }: Life): string => entries[0]?.on ?? ''

const time = (reference: Within, life: Life): Time => timeOf(reference, { on: openedOn(life), at: life.at })

/** Returns the reason why a step is not allowed, or undefined if it is allowed. The caller must verify that `who` belongs to the side. */
export function refusalOf(procedure: Defined, life: Life, { step: name, side, who, on, at: now }: Act): LocalizedText | undefined {
  const step = procedure.steps[name]
  const { entries, answers, at } = life
  if (step === undefined) return say('没有这一步。', 'There is no such step.')
  const pace = paceOf(procedure, life, side)
  const isDone = pace !== undefined && !isJoint(procedure, pace.state)
  const here = pace === undefined || isDone ? stateOf(life) : pace.state
  if (step.each === true && pace?.since.slice(1).some((entry) => entry.step === name && entry.side === side) === true)
    return say('本部门已经办过这一步，正在等其他部门。', 'Your office has taken this step; the others have not.')
  if (isDone && step.to !== 'same') return say('本部门已经办完，正在等其他部门。', 'Your office has done its part; the others have not.')
  if (!list(step.from).includes(here)) {
    const words = procedure.states[here]?.words
    return say(`办件现在是“${words?.zh}”，不能办这一步。`, `The case stands at “${words?.en}”, where this step is not taken.`)
  }
  if (!list(step.by).includes(side)) return say('这一步由别的部门办理。', 'This step is for another office.')
  if ((step.each ?? step.leaves) === true && !isThere(procedure, side, life))
    return say('本单位已经说过去不了，再派到时才能办。', 'Your office said that it cannot; it may once it is called again.')
  if (step.each === true && who !== '' && pace?.since.some((entry) => entry.step === name && entry.who === who) === true)
    return say('您已经代表另一个部门办过，这一步须由另一个人办理。', 'You have spoken for another office; this takes another person.')
  const taken = entries.filter((entry) => entry.step === name)
  if (step.most !== undefined && taken.length >= step.most)
    return say(`“${step.words.zh}”最多${step.most}次，已经用完。`, `“${step.words.en}” may be done ${step.most} times, and has been.`)
  if (!hasCome(step, life)) {
    const words = procedure.steps[step.notBefore?.after ?? '']?.words
    return say(`先办“${words?.zh}”，才能办这一步。`, `“${words?.en}” comes first.`)
  }
  if (step.notBefore?.time !== undefined) {
    const { after: earlier, time: wait } = step.notBefore
    const before = entries.findLast((entry) => entry.step === earlier)
    const from = before === undefined ? undefined : dueAfter(before.on, time(wait, life), [], at)?.day
    if (from === undefined || on < from) return say(`最早${from ?? ''}才能办这一步。`, `Not before ${from ?? 'the step it waits for'}.`)
  }
  const came = sinceHere(life)[0]?.at
  if (step.onlyWithin !== undefined && came && now !== undefined) {
    const given = time(step.onlyWithin, life)
    const { zh, en } = timeInWords(given)
    if (new Date(now) > momentAfter(came, given, at))
      return say(`“${step.words.zh}”要在收到后${zh}内提出，已经过了。`, `“${step.words.en}” is said within ${en}, and they have passed.`)
  }
  if (step.notWhoDid !== undefined && who !== '' && entries.some((entry) => step.notWhoDid?.includes(entry.step) && entry.who === who))
    return say('您办过前面的步骤，这一步须由另一个人办理。', 'You took an earlier step; this one takes another person.')
  if (who !== '' && entries.some((entry) => procedure.steps[entry.step]?.recuses === true && entry.who === who))
    return say('您已经回避，这个办件由另一个人办理。', 'You have stood aside; another person handles this case.')
  if (step.onlyWhoOpened === true && who !== '' && entries[0]?.who !== who)
    return say('这一步只有提出的人自己能办。', 'Only whoever asked takes this step.')
  const conditions = [owedSince(step, life) === undefined ? step.when : undefined, step.whenBy?.[side]]
  if (conditions.some((condition) => condition !== undefined && !holds(condition, answers)))
    return say(`按现有情况不能“${step.words.zh}”。`, `“${step.words.en}” is not possible as things stand.`)
  return undefined
}

/**
 * Returns the history with a step appended. Check the step with `refusalOf` first.
 * @param answers the answers to the step's form
 */
export function after(procedure: Defined, life: Life, act: Act, answers: Answers = {}): Life {
  const step = procedure.steps[act.step]
  if (step === undefined) throw new Error(`no step ${act.step}`)
  const known = latestOf([
    { form: {}, answers: life.answers },
    { form: procedure.forms[step.form ?? ''] ?? {}, answers },
  ])
  const entries = [
    ...life.entries,
    { ...act, answers, state: placeAfter(procedure, step, { ...life, answers: known }, { ...act, answers }) },
  ]
  return { ...life, answers: known, entries }
}

/** Checks that the step named in `notBefore` was taken. A `notBefore` with a waiting time passes here and is checked in `refusalOf`. */
const hasCome = ({ notBefore }: Step<CompiledCondition>, { entries }: Life): boolean =>
  notBefore === undefined || notBefore.time !== undefined || entries.some(({ step }) => step === notBefore.after)

/** Finds the entry that made an `owed` step mandatory: the first one after which the step was possible. */
function owedSince({ owed, from, when }: Step<CompiledCondition>, { entries }: Life): Entry | undefined {
  if (owed === undefined) return undefined
  const known = {}
  return entries.find(({ state, answers }) => {
    Object.assign(known, answers)
    return list(from).includes(state) && (when === undefined || holds(when, known))
  })
}

/** Returns the `owed` steps that are mandatory now and not yet taken. */
const owedNow = ({ steps }: Defined, life: Life): [name: string, step: Step<CompiledCondition>][] =>
  Object.entries(steps).filter(
    ([name, step]) =>
      owedSince(step, life) !== undefined && list(step.from).includes(stateOf(life)) && !life.entries.some((entry) => entry.step === name),
  )

/** Returns the field whose answer selects the organisation for a side. */
function whoseOf({ sides }: Defined, name: string): string | undefined {
  const side = sides[name]
  return typeof side === 'object' && 'whose' in side ? side.whose : undefined
}

/** Returns the index of the last entry that selected the side's organisation, or -1. */
function chosenAt(procedure: Defined, entries: readonly Entry[], side: string): number {
  const [{ forms, steps }, whose = ''] = [procedure, whoseOf(procedure, side)]
  return entries.map(({ step }) => Object.hasOwn(forms[steps[step]?.form ?? ''] ?? {}, whose)).lastIndexOf(true)
}

/** Checks whether a step was taken by a side or on its behalf. */
function isFor(procedure: Defined, { answers }: Life, entry: Entry, side: string): boolean {
  const asks = procedure.steps[entry.step]?.for
  if (asks === undefined) return entry.side === side
  const [named, own] = [entry.answers?.[asks], answers[whoseOf(procedure, side) ?? '']]
  return !isChosen(named) || (isChosen(own) && own.entryId === named.entryId)
}

/** Checks whether a side takes part in the case. A `whose` side takes part from its selection until it leaves; other sides always do. */
export function isThere(procedure: Defined, side: string, life: Life): boolean {
  const whose = whoseOf(procedure, side)
  if (whose === undefined) return true
  const since = life.entries.slice(chosenAt(procedure, life.entries, side) + 1)
  const hasLeft = since.some((entry) => procedure.steps[entry.step]?.leaves === true && isFor(procedure, life, entry, side))
  return !hasLeft && !isEmpty(life.answers[whose])
}

/** Returns the state that a step leads to, given the answers. */
function leadsTo({ to }: Pick<Step<CompiledCondition>, 'to'>, from: string, answers: Answers): string {
  const state = typeof to === 'string' ? to : to.find(({ when }) => when === undefined || holds(when, answers))?.to
  return state === undefined || state === 'same' ? from : state
}

/** A side's own state, and the entries since its clock started, beginning with the one that started it. */
interface Pace {
  state: string
  since: readonly Entry[]
}

/** Returns one side's own progress during joint handling. Undefined for other sides and outside joint handling. */
function paceOf(procedure: Defined, life: Life, side: string): Pace | undefined {
  if (!isJoint(procedure, stateOf(life)) || !jointSides(procedure).includes(side) || !isThere(procedure, side, life)) return undefined
  const all = sinceCalled(procedure, life)
  const chosen = Math.max(0, chosenAt(procedure, all, side))
  const [call, ...later] = all.slice(chosen)
  if (call === undefined) return undefined
  const isAnew = procedure.states[all[chosen - 1]?.state ?? '']?.meanwhile === true
  const begun = isAnew ? chosenAnew(procedure, life, side, call) : { state: all[0]?.state ?? '', since: [call] }
  let { state } = begun
  for (const entry of later) {
    const step = procedure.steps[entry.step]
    if (step !== undefined && isFor(procedure, life, entry, side) && (step.each ?? list(step.from).includes(state)))
      state = leadsTo(step, state, life.answers)
  }
  return { state, since: [...begun.since.slice(0, 1), ...later] }
}

/**
 * Returns the starting progress of a side selected by the step that leaves a `meanwhile` state. The same unit may have been on another side
 * before, and keeps the progress it made there.
 */
function chosenAnew(procedure: Defined, life: Life, side: string, choice: Entry): Pace {
  const { forms, opens, states, steps } = procedure
  const entries = life.entries.slice(0, life.entries.indexOf(choice))
  const said = entries.map(({ step, answers = {} }) => ({ form: forms[(steps[step] ?? opens).form ?? ''] ?? {}, answers }))
  const before = { ...life, entries, answers: latestOf(said) }
  const unitOn = (name: string, { answers }: Life) => [answers[whoseOf(procedure, name) ?? '']].find(isChosen)?.entryId
  const was = jointSides(procedure).find((name) => unitOn(name, before) === unitOn(side, life))
  const pace = was === undefined ? undefined : paceOf(procedure, before, was)
  const state = leadsTo(steps[choice.step] ?? { to: 'same' }, choice.state, life.answers)
  const order = Object.keys(states)
  return pace !== undefined && order.indexOf(pace.state) >= order.indexOf(state) ? pace : { state, since: [choice] }
}

/**
 * Calculates the case's state after a step.
 * @param life includes the step's answers, but not its entry
 */
function placeAfter(procedure: Defined, step: Step<CompiledCondition>, life: Life, entry: Omit<Entry, 'state'>): string {
  const here = stateOf(life)
  const to = leadsTo(step, here, life.answers)
  const isForAll = (step.each ?? step.leaves ?? step.for) === undefined && to !== here
  const wentOn = procedure.states[here]?.meanwhile === true
  if (wentOn && !isForAll) return here
  if (isForAll && !(wentOn && isJoint(procedure, to))) return to
  const now = { ...life, entries: [...life.entries, { ...entry, state: here }] }
  const reached = jointSides(procedure).flatMap((side) => paceOf(procedure, now, side)?.state ?? [])
  return Object.keys(procedure.states).find((state) => reached.includes(state) && isJoint(procedure, state)) ?? reached[0] ?? to
}

/** Returns the sides that must act next, each with its steps. A side that has only optional steps is not included. */
export function waitsFor(procedure: Defined, life: Life): Map<string, string[]> {
  const here = stateOf(life)
  const sides = new Map<string, string[]>()
  if (procedure.states[here]?.end !== undefined) return sides
  const ahead = isJoint(procedure, here) ? Object.keys(procedure.states).filter((state) => state !== here && isJoint(procedure, state)) : []
  const wait = (side: string, name: string) => sides.set(side, [...(sides.get(side) ?? []), name])
  for (const state of [here, ...ahead])
    for (const [name, step] of stepsAt(procedure, state))
      for (const side of list(step.by)) {
        if (procedure.sides[side] === 'machine' || !isThere(procedure, side, life) || !hasCome(step, life)) continue
        if ((paceOf(procedure, life, side)?.state ?? here) === state) wait(side, name)
      }
  for (const [name, { by }] of owedNow(procedure, life)) for (const side of list(by)) wait(side, name)
  return sides
}

/**
 * Checks whether a state only waits for an agreed date, such as the day of a visit. Unlike a reply with a deadline, its steps can still be
 * recorded after that date.
 */
export function isAgreed(procedure: Defined, state: string): boolean {
  const { until, otherwise = [] } = procedure.states[state] ?? {}
  const [passes, ...more] = list(otherwise)
  const next = procedure.steps[passes ?? '']?.to
  const awaited = stepsAt(procedure, state).filter(([name]) => name !== passes)
  if (until === undefined || typeof next !== 'string' || more.length > 0 || awaited.length === 0) return false
  return awaited.every(([, { from }]) => list(from).includes(next))
}

/** A side's pending action and its deadline. */
export interface Wait {
  /** The name of the side's state, or of the `owed` step that it must take. */
  stands: string
  /** Index of the entry that started the clock. */
  since: number
  /** Null if there is no time limit. */
  due: Due | null
  /** The exact deadline, for limits in minutes or hours. */
  moment: Date | undefined
}

/** Returns the label of the state or `owed` step named by `stands`. */
export const standsInWords = ({ states, steps, words }: Defined, stands: string): LocalizedText =>
  states[stands]?.words ?? steps[stands]?.owed?.words ?? words

/** Returns a state's time limit including extensions, or undefined if it has none. */
function budgetIn(procedure: Defined, life: Life, { state, since }: Pace): Time | undefined {
  const { within: usual, varies, timed = [] } = procedure.states[state] ?? {}
  const within = varies?.times[String(life.answers[varies.by])] ?? usual
  const [n, answered] = timed.map((key) => life.answers[key])
  const unit = units.find((each) => each === answered)
  const budget = typeof n === 'number' && unit !== undefined ? { n, unit } : within && time(within, life)
  return budget && longer(procedure, life, budget, since)
}

/** Calculates the deadline of a time limit that started with the given entry. */
function runsOut(life: Life, first: Entry | undefined, budget: Time | undefined): Omit<Wait, 'stands'> {
  const since = first === undefined ? 0 : life.entries.indexOf(first)
  if (first === undefined || budget === undefined) return { since, due: null, moment: undefined }
  const at = isExact(budget) ? first.at : undefined
  return { since, due: dueAfter(at ?? first.on, budget, [], life.at), moment: at ? momentAfter(at, budget, life.at) : undefined }
}

/**
 * Returns the pending action of one side, or of the case's state if no side is given. A date answered for `until` is the deadline, unless
 * `within` ends earlier or `least` ends later.
 */
export function waitOf(procedure: Defined, life: Life, side = ''): Wait {
  const [name, step] = owedNow(procedure, life).find(([, { by }]) => list(by).includes(side)) ?? []
  if (name !== undefined && step?.owed !== undefined)
    return { stands: name, ...runsOut(life, owedSince(step, life), time(step.owed.within, life)) }
  const pace = paceOf(procedure, life, side) ?? { state: stateOf(life), since: sinceHere(life) }
  const { until, least, rest } = procedure.states[pace.state] ?? {}
  const limit = { stands: pace.state, ...runsOut(life, pace.since[0], budgetIn(procedure, life, pace)) }
  if (rest === true) return { ...limit, due: clocksOf(procedure, life)[0]?.due ?? null }
  const day = life.answers[until ?? '']
  if (typeof day !== 'string' || (limit.due !== null && limit.due.day < day)) return limit
  const soonest = runsOut(life, pace.since[0], least && longer(procedure, life, time(least, life), pace.since)).due
  return { ...limit, due: soonest !== null && day < soonest.day ? soonest : { day, provisional: false } }
}

/** Returns the pending actions of all sides, or that of the state if no side must act. */
function waitsHere(procedure: Defined, life: Life): Wait[] {
  const sides = [...waitsFor(procedure, life).keys()]
  return (sides.length === 0 ? [''] : sides).map((side) => waitOf(procedure, life, side))
}

/** Returns the earliest due date of the pending actions, or null if there is none. */
export const dueHere = (procedure: Defined, life: Life): Due | null =>
  waitsHere(procedure, life)
    .flatMap(({ due }) => due ?? [])
    .toSorted((a, b) => a.day.localeCompare(b.day))[0] ?? null

/** Returns the earliest exact deadline, or undefined if no running limit is in minutes or hours. */
export const momentHere = (procedure: Defined, life: Life): Date | undefined =>
  waitsHere(procedure, life)
    .flatMap(({ moment }) => moment ?? [])
    .toSorted((a, b) => a.getTime() - b.getTime())[0]

/** Adds the extensions granted by these entries to a time limit. */
function longer(procedure: Defined, life: Life, budget: Time, entries: readonly Entry[]): Time {
  const more = entries.flatMap(({ step }) => procedure.steps[step]?.extends ?? []).map((reference) => time(reference, life))
  return { ...budget, n: more.filter(({ unit }) => unit === budget.unit).reduce((sum, { n }) => sum + n, budget.n) }
}

/** Returns the name of the machine side that may take a step, or an empty string. */
export const machineSide = ({ steps, sides }: Pick<Defined, 'steps' | 'sides'>, step: string): string =>
  list(steps[step]?.by ?? []).find((name) => sides[name] === 'machine') ?? ''

/** Returns the automatic step that is due on this day, if any. */
export function machineStep(procedure: Defined, life: Life, today: string): string | undefined {
  const state = procedure.states[stateOf(life)]
  if (state?.otherwise === undefined) return undefined
  const { due } = waitOf(procedure, life)
  if ((state.within ?? state.until) !== undefined && (due === null || due.day >= today)) return undefined
  const steps = list(state.otherwise)
  const isPossible = (step: string) =>
    refusalOf(procedure, life, { step, side: machineSide(procedure, step), who: '', on: today }) === undefined
  return steps.find(isPossible) ?? steps.at(-1)
}

export interface Clock {
  words: LocalizedText
  /** The start date, or null if the clock has not started. */
  since: string | null
  time: Time
  within: Within
  /** Null before the clock starts and while it is paused. */
  due: Due | null
  /** The pauses since the start. They do not count towards the limit. */
  stops: readonly Stop[]
  /** The reason for the current pause. */
  stopped: LocalizedText | null
}

/** Calculates the case's overall clocks (`Procedure.whole`). The promised limit comes first. */
export function clocksOf(procedure: Defined, life: Life): Clock[] {
  const { entries, at } = life
  const stops = entries.flatMap((entry, i): Stop[] => {
    if (procedure.states[entry.state]?.stops === undefined || entries[i - 1]?.state === entry.state) return []
    return [{ from: entry.on, until: entries.slice(i + 1).find(({ state }) => state !== entry.state)?.on ?? null }]
  })
  return procedure.whole.map(({ words, since: begins, within }) => {
    const first = entries.findIndex(({ state }) => list(begins).includes(state))
    const { asOf } = procedure.steps[entries[first]?.step ?? ''] ?? {}
    const since = asOf === undefined ? entries[first]?.on : cameInto(entries.slice(0, first), asOf)
    const budget = longer(procedure, life, time(within, life), entries)
    // A case that is already overdue stays overdue when a pause begins.
    const open = stops.find(({ until }) => until === null)
    const running =
      since === undefined
        ? null
        : dueAfter(
            since,
            budget,
            stops.filter((stop) => stop !== open),
            at,
          )
    const due = open === undefined || (running !== null && running.day < open.from) ? running : null
    const stopped = since !== undefined && due === null ? (procedure.states[stateOf(life)]?.stops ?? null) : null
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
