/** Follows the session's sign-in step and reports the user's input. The server and the device each keep an idle timer; either locks. */
import { me, type StaffSignInStep } from '#contract/portal/identity'
import { postponeLock } from '#contract/portal/secondFactors'
import { call, onStaffSignInNeeded, Problem } from '../../../client.ts'
import { timeoutSignal } from '../../../request.ts'
import type { Me } from '../../../sessionContext.ts'
import { isInPassiveUse } from '../passiveUse.ts'
import type { DeviceLock } from './deviceLock.ts'

const reportMilliseconds = 60_000
const pollMilliseconds = 20_000
const tickMilliseconds = 1000
const timeoutMilliseconds = 10_000
/** Not `scroll`, which scripts also cause. Screen readers send only `click`, and dictation only `input`. */
const inputEvents = ['pointerdown', 'pointermove', 'click', 'keydown', 'input', 'wheel']

interface Listeners {
  onStep: (step: StaffSignInStep | null) => void
  /** `user` is undefined if the server is unreachable. */
  onChecked: (user: Me | undefined) => void
}

export class StepMonitor {
  readonly #lock: DeviceLock
  readonly #listeners: Listeners
  #step: StaffSignInStep | null
  /** Epoch milliseconds of this tab's last recorded input, last attempt to report input, and last accepted report. */
  #inputAt = 0
  #reportedAt = 0
  #postponedAt = 0
  #hasNewInput = false
  #checkCount = 0
  #isChecking = false

  constructor(lock: DeviceLock, listeners: Listeners) {
    this.#lock = lock
    this.#listeners = listeners
    this.#step = lock.step
  }

  /** @returns a function that stops the monitor */
  start(): () => void {
    const onInput = ({ isTrusted }: Event): void => void (isTrusted && this.#recordInput())
    const checkOnce = (): void => void (this.#isChecking || this.check())
    const followDevice = (): void => void (this.#lock.step === this.#step || this.check())
    const onVisibilityChange = (): void => void (document.hidden || this.check())
    const tick = setInterval(followDevice, tickMilliseconds)
    const poll = setInterval(() => {
      if (isInPassiveUse()) this.#recordInput()
      void this.#reportInput()
      // A locked tab polls even while hidden, to learn of alarms.
      if (this.#step !== null || this.#lock.isIdleSince(this.#postponedAt)) checkOnce()
    }, pollMilliseconds)
    const unsubscribe = onStaffSignInNeeded(() => void (this.#step === null && checkOnce()))
    for (const name of inputEvents) window.addEventListener(name, onInput, { capture: true, passive: true })
    for (const name of ['online', 'offline']) window.addEventListener(name, checkOnce)
    document.addEventListener('visibilitychange', onVisibilityChange)
    return () => {
      this.#checkCount += 1
      clearInterval(tick)
      clearInterval(poll)
      unsubscribe()
      for (const name of inputEvents) window.removeEventListener(name, onInput, { capture: true })
      for (const name of ['online', 'offline']) window.removeEventListener(name, checkOnce)
      document.removeEventListener('visibilitychange', onVisibilityChange)
    }
  }

  /** Reports a change of the device's step at once, then asks the server. Never throws. */
  async check(): Promise<void> {
    if (this.#lock.step !== this.#step) this.#emitStep()
    const count = (this.#checkCount += 1)
    this.#isChecking = true
    let isUnreachable = false as boolean
    // Naming a post bypasses the offline cache, whose step may be out of date.
    const user = await call(me, {}, timeoutSignal(timeoutMilliseconds), { post: '' }).catch((error: unknown) => {
      isUnreachable = !(error instanceof Problem) || error.code === 'OFFLINE' || error.status >= 500
      return undefined
    })
    if (count !== this.#checkCount) return
    this.#isChecking = false
    if (user !== undefined) this.#lock.applyServerState(user)
    else if (!isUnreachable) return
    this.#emitStep()
    this.#listeners.onChecked(user)
  }

  #emitStep(): void {
    this.#step = this.#lock.step
    this.#listeners.onStep(this.#step)
  }

  #recordInput(): void {
    if (Math.abs(Date.now() - this.#inputAt) < tickMilliseconds || this.#lock.step !== null) return
    this.#inputAt = Date.now()
    this.#lock.restartIdleTimer()
    this.#hasNewInput = true
    void this.#reportInput()
  }

  async #reportInput(): Promise<void> {
    if (!this.#hasNewInput || this.#lock.step !== null || Math.abs(Date.now() - this.#reportedAt) < reportMilliseconds) return
    this.#hasNewInput = false
    this.#reportedAt = Date.now()
    try {
      await call(postponeLock, {}, timeoutSignal(timeoutMilliseconds))
      this.#postponedAt = this.#reportedAt
    } catch {
      // A refusal starts a check. After any other failure, later input is reported again.
    }
  }
}
