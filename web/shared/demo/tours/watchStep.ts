/** Highlights the target of a step, enters its examples, and notices when the visitor has done it. */
import { enterExample, findDialog, findTarget, listTargets } from './page.ts'
import { type PageState, StepProgress, type StepStatus } from './stepProgress.ts'
import { fillsForm, type Step } from './steps.ts'

const pollMilliseconds = 100
const scrollEvents = ['wheel', 'pointerdown', 'keydown'] as const

export interface StepState {
  status: StepStatus
  target?: HTMLElement | undefined
  dialog?: HTMLElement | undefined
  /** The target's distance from the top of the window when it was last scrolled into view, in CSS pixels. */
  top?: number | undefined
}

interface StepListeners {
  onChange: (state: StepState) => void
  /** Receives the index of the step at which the visitor has arrived. */
  onArrive: (index: number) => void
}

export interface RunningChapter {
  steps: readonly Step[]
  record: string
  /** By step, the path of the page that has shown its target. `watchStep` adds to it. */
  shownOn: Map<number, string>
}

/** Finds the step after `index` if its target is on the page. It passes over optional steps, and those done before the visitor went back. */
function findFollowing(chapter: RunningChapter, index: number): number | undefined {
  const next = chapter.steps[index + 1]
  if (next === undefined) return undefined
  if (findTarget(next.target, chapter.record)) return index + 1
  return next.isOptional || index + 1 < Math.max(...chapter.shownOn.keys()) ? findFollowing(chapter, index + 1) : undefined
}

/** Finds the last step before `index` that can be repeated here: after a closed dialog, Back or a reload. */
function findRepeatable({ steps, record, shownOn }: RunningChapter, index: number): number | undefined {
  // A step from before a reload can only be repeated on the current step's page.
  const isHere = (n: number) => (shownOn.get(n) ?? shownOn.get(index)) === location.pathname
  const earlier = steps
    .slice(0, index)
    .map((step, n) => (step.kind === 'click' || fillsForm(step)) && isHere(n) && findTarget(step.target, record) !== undefined)
    .lastIndexOf(true)
  return earlier < 0 ? undefined : earlier
}

function scrollToTarget(target: HTMLElement): number {
  target.scrollIntoView({ block: target.offsetHeight > innerHeight / 4 ? 'start' : 'center' })
  return target.getBoundingClientRect().top
}

function describeTarget(target: HTMLElement | undefined): PageState['target'] {
  if (target === undefined) return 'absent'
  return target.matches(':disabled, .ant-btn-loading') ? 'disabled' : 'usable'
}

/** Watches the page for one step of a chapter. @returns a function that stops it */
export function watchStep(chapter: RunningChapter, index: number, { onChange, onArrive }: StepListeners): () => void {
  const { steps, record, shownOn } = chapter
  const step = steps[index] as Step
  const examples = [...(step.examples ?? [])]
  // The visitor may go on to the next control without pressing 下一步 first.
  const clickIndex = steps.findIndex(({ kind }, n) => n >= index && kind === 'click')
  let state: StepState = { status: 'waiting' }
  const progress = new StepProgress(step.kind, performance.now(), shownOn.get(index))
  let [isEntering, hasScrolled] = [false, false]

  function noteClick({ target }: Event): void {
    const control = steps[clickIndex]
    if (control && listTargets(control.target, record).some((each) => each.contains(target as Node))) progress.noteClick(performance.now())
  }

  function findArrival(target: HTMLElement | undefined): number | undefined {
    const phase = progress.phaseOn(location.pathname)
    // A form can also be sent with Enter, and a page can be reached by another link.
    const isPassed = target === undefined && step.kind === 'click' && (progress.wasShown || phase === 'away' || step.isOptional === true)
    const following = progress.hasClicked || isPassed ? findFollowing(chapter, clickIndex) : undefined
    const isLost = state.status === 'missing' || state.status === 'left'
    if (following !== undefined || !isLost || step.kind !== 'click' || phase === 'clicked') return following
    return findRepeatable(chapter, index)
  }

  /** Enters one example for each poll, so that the form has stored the one before. */
  function enterNextExample(): void {
    const example = examples.shift()
    if (example === undefined) return
    isEntering = true
    // Without the example, the visitor can still fill the field.
    void enterExample(example)
      .catch(() => {})
      .finally(() => (isEntering = false))
  }

  function poll(): void {
    // Another page can have a similar element, which is about another record.
    const target = progress.phaseOn(location.pathname) === 'away' ? undefined : findTarget(step.target, record)
    if (target) shownOn.set(index, location.pathname)
    const arrival = findArrival(target)
    if (arrival !== undefined) return onArrive(arrival)
    if (target && !isEntering) enterNextExample()
    const isNew = target !== state.target
    if (isNew) {
      state.target?.removeAttribute('data-tour-target')
      target?.setAttribute('data-tour-target', '')
    }
    // Content that loads later can push the target out of view.
    const isDisplaced = !hasScrolled && target?.getBoundingClientRect().top !== state.top
    const top = isNew || isDisplaced ? target && scrollToTarget(target) : state.top
    const isLoading = document.querySelector('[data-state=loading]') !== null
    const status = progress.update({ path: location.pathname, target: describeTarget(target), isLoading, isEntering }, performance.now())
    const dialog = findDialog()
    if (!isNew && top === state.top && status === state.status && dialog === state.dialog) return
    state = { status, target, dialog, top }
    onChange(state)
  }

  const timer = setInterval(poll, pollMilliseconds)
  const listening = new AbortController()
  const options = { capture: true, passive: true, signal: listening.signal }
  document.addEventListener('click', noteClick, options)
  for (const type of scrollEvents) document.addEventListener(type, () => (hasScrolled = true), options)
  return () => {
    clearInterval(timer)
    listening.abort()
    state.target?.removeAttribute('data-tour-target')
  }
}
