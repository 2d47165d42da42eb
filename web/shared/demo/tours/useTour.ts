/** Moves through a tour: from step to step on a page, and from one demo user to the next. */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useEffectEvent, useState } from 'react'
import { listDemoPeople } from '#contract/portal/identity'
import { useBranding } from '../../branding.tsx'
import { call } from '../../client.ts'
import { saveLocal } from '../../device.ts'
import { translate } from '../../i18n.ts'
import { getSyncState } from '../../offline/syncState.ts'
import { useOperation } from '../../query.ts'
import type { DemoPerson } from '../DemoSignIn.tsx'
import { openAsDemoUser } from '../signIn.ts'
import { findTarget } from './page.ts'
import { formatPosition, loadPosition, type Position, tours } from './position.ts'
import { type Chapter, fillsForm, findResumeStep, type Step } from './steps.ts'
import { type StepState, watchStep } from './watchStep.ts'
import '../guideTranslations.ts'

interface RunningTour extends StepState {
  step: Step
  /** Counts from 1, through all chapters. */
  number: number
  total: number
  person: DemoPerson | undefined
  /** The user as whom `next` signs in, at the end of a chapter. */
  nextPerson: DemoPerson | undefined
  error: string | undefined
  /** Another tab has signed in as another user. */
  isSignedOut: boolean
  /** `next` then returns to the step, because later steps need its result. */
  mustReturn: boolean
  /** Does the step for the visitor, or passes over it if its target is missing. */
  next: () => void
  /** Signs in again, and opens the page of the step. */
  reopen: () => void
  /** Opens the first step, with a new record. */
  restart: () => void
}

/** How long a change of user waits for the outbox. */
const sendMilliseconds = 15_000

/** Drafts do not count, since a form that the visitor has left would stop the tour for good. */
const hasUnsentWork = (): boolean => getSyncState().waiting.length > 0

const findPerson = (people: readonly DemoPerson[], chapter: Chapter | undefined): DemoPerson | undefined =>
  chapter && people[people.findIndex(({ phone }) => phone === chapter.phone) + (chapter.offset ?? 0)]

const countSteps = (chapters: readonly Chapter[]): number => chapters.flatMap(({ steps }) => steps).length

/** @throws Error if the sign-in fails, or would delete unsent work */
async function openChapter(position: Position): Promise<void> {
  const chapter = tours[position.tour][position.chapter] as Chapter
  if (!navigator.onLine) throw new Error(translate('demoGuide.offline'))
  const { items } = await call(listDemoPeople, {})
  // The phone shows a result before the server has it.
  for (let waited = 0; hasUnsentWork() && waited < sendMilliseconds; waited += 100)
    await new Promise((resolve) => void setTimeout(resolve, 100))
  if (hasUnsentWork()) throw new Error(translate('demoGuide.unsent'))
  const path = position.path || chapter.path.replace('{record}', position.record)
  await openAsDemoUser(
    { ...chapter, phone: findPerson(items, chapter)?.phone ?? '', path },
    formatPosition({ ...position, step: findResumeStep(chapter.steps, position.step) }),
  )
}

export function useTour(start: Position): RunningTour {
  const people = useOperation(listDemoPeople, {}).data?.items ?? []
  const [position, setPosition] = useState(start)
  const [state, setState] = useState<StepState>({ status: 'waiting' })
  const [isLeaving, setLeaving] = useState(false)
  const [isSignedOut, setSignedOut] = useState(false)
  const [error, setError] = useState<string>()
  const [shownOn] = useState(() => new Map(start.path === '' ? [] : [[start.step, start.path.replace(/\?.*/, '')]]))
  const chapters = tours[position.tour]
  const { steps } = chapters[position.chapter] as Chapter
  const step = steps[position.step] as Step

  function save(change: Partial<Position>): void {
    setPosition({ ...position, ...change })
    saveLocal('tour', formatPosition({ ...position, ...change }))
  }
  function goTo(index: number): void {
    setState({ status: 'waiting', dialog: state.dialog })
    setError(undefined)
    shownOn.delete(index)
    save({ step: index })
  }
  function leave(change: Partial<Position>): void {
    setLeaving(true)
    openChapter({ ...position, ...change }).catch((failure: unknown) => {
      setError((failure as Error).message)
      setLeaving(false)
    })
  }
  const onArrive = useEffectEvent(goTo)
  const onChange = useEffectEvent((changed: StepState) => {
    setState(changed)
    if (changed.target)
      save({ path: location.pathname + location.search, record: position.record || (step.remember?.(changed.target) ?? '') })
  })
  useEffect(() => {
    if (isLeaving || isSignedOut) return undefined
    return watchStep({ steps, record: start.record, shownOn }, position.step, {
      onChange: (changed) => onChange(changed),
      onArrive: (index) => onArrive(index),
    })
  }, [steps, position.step, start.record, shownOn, isLeaving, isSignedOut])

  useEffect(() => {
    function compareChapter(): void {
      const stored = loadPosition()
      if (stored?.tour !== start.tour || stored.chapter !== start.chapter) setSignedOut(true)
    }
    addEventListener('storage', compareChapter)
    return () => removeEventListener('storage', compareChapter)
  }, [start])

  // On a first start, the step's record may be written only now.
  const queries = useQueryClient()
  const { demoPercent } = useBranding()
  useEffect(() => {
    if (state.status === 'missing' && demoPercent !== undefined) void queries.invalidateQueries()
  }, [state.status, demoPercent, queries])

  const mustReturn = isSignedOut || (state.status === 'left' && (step.kind === 'click' || fillsForm(step)))
  function next(): void {
    if (mustReturn) return leave({})
    const isReady = state.status === 'ready'
    if (step.kind === 'click' && isReady) return state.target?.click()
    if (state.status === 'left' && position.step < steps.length - 1) return leave({ step: position.step + 1 })
    const index = steps.findIndex(({ target }, n) => n > position.step && (isReady || findTarget(target, position.record)))
    if (index >= 0) goTo(index)
    // Later chapters need the record that this one creates.
    else if (position.record === '' && steps.some(({ remember }) => remember)) leave({ step: 0, path: '' })
    else if (position.chapter < chapters.length - 1) leave({ chapter: position.chapter + 1, step: 0, path: '' })
    else goTo(steps.length - 1)
  }
  const person = findPerson(people, chapters[position.chapter])
  const following = position.step === steps.length - 1 ? findPerson(people, chapters[position.chapter + 1]) : undefined
  return {
    ...state,
    status: isLeaving ? 'waiting' : isSignedOut ? 'left' : state.status,
    step,
    number: countSteps(chapters.slice(0, position.chapter)) + position.step + 1,
    total: countSteps(chapters),
    person,
    nextPerson: following === person ? undefined : following,
    error,
    isSignedOut,
    mustReturn,
    next,
    reopen: () => leave({}),
    restart: () => leave({ chapter: 0, step: 0, record: '', path: '' }),
  }
}
