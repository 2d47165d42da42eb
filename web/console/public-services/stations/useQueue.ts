/**
 * State of the ticket queue. The server or the station node owns it. If neither responds, this computer continues from its last copy and
 * uploads the result later (docs/adr/0031).
 */
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import type { BodyOf } from '#contract/operation'
import { allTaken, type Kept, onDay, type Queue, withCall, withTicket } from '#contract/public-services/queue'
import { callTicket, getQueue, putQueue, putTicket } from '#contract/public-services/stations'
import { call, Problem } from '../../../shared/client.ts'
import { dayOf } from '../../../shared/dates.ts'
import { saveLocal, loadLocal, newId } from '../../../shared/device.ts'
import { currentLanguage } from '../../../shared/i18n.ts'
import { syncNow } from '../../../shared/offline/syncState.ts'
import { inTime } from '../../../shared/offline/transport.ts'

/** The polling interval and the request timeout. */
const [againMilliseconds, patienceMilliseconds] = [5000, 5000]

interface Seen {
  officeId: string
  queue: Kept
  /** True if there are local changes that have not been uploaded. */
  isUnsent: boolean
}

const isAway = (error: unknown) => error instanceof Problem && (error.code === 'OFFLINE' || error.status >= 500)

export function useQueue(officeId: string) {
  const params = { organisationId: officeId }
  const [queue, setQueue] = useState<Queue>()
  const [error, setError] = useState<Problem | null>(null)
  const [problem, setProblem] = useState<Problem | null>(null)
  const [isAlone, setAlone] = useState(false)
  const [busy, setBusy] = useState(false)
  /** Incremented on each change, so that the response to an earlier poll cannot overwrite the change. */
  const done = useRef(0)

  function seen() {
    const last = JSON.parse(loadLocal('queue') ?? 'null') as Seen | null
    const today = dayOf(new Date(Date.now() + (syncNow().offsetMs ?? 0)))
    return last?.officeId === officeId ? { queue: onDay(last.queue, today), isUnsent: last.isUnsent } : undefined
  }

  function see(now: Queue, alone: boolean, isUnsent = alone): Queue {
    saveLocal('queue', JSON.stringify({ officeId, queue: now, isUnsent } satisfies Seen))
    setQueue(now)
    setAlone(alone)
    setError(null)
    return now
  }

  async function look(): Promise<void> {
    const [before, last, signal] = [done.current, seen(), inTime(patienceMilliseconds)]
    try {
      const now = await (last?.isUnsent === true
        ? call(putQueue, { params, body: last.queue.today }, signal)
        : call(getQueue, { params }, signal))
      if (before === done.current) see(now, false)
    } catch (why) {
      if (before !== done.current) return
      if (isAway(why) && last !== undefined) see(last.queue, true, last.isUnsent)
      else setError(why as Problem)
    }
  }
  const lookAgain = useEffectEvent(look)
  useEffect(() => {
    const again = () => void lookAgain()
    again()
    const timer = setInterval(again, againMilliseconds)
    window.addEventListener('online', again)
    return () => {
      clearInterval(timer)
      window.removeEventListener('online', again)
    }
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- refresh immediately when the office changes
  }, [officeId])

  /**
   * Runs an action remotely, or locally when offline. If only the response was lost, both sides get the same result and the later upload
   * merges them.
   */
  async function thereOrHere<T>(there: (signal: AbortSignal) => Promise<T>, here: (last: Queue) => T): Promise<T> {
    const last = seen()
    done.current += 1
    try {
      return last !== undefined && (isAlone || last.isUnsent) ? here(last.queue) : await there(inTime(patienceMilliseconds))
    } catch (why) {
      if (!isAway(why) || last === undefined) throw why
      return here(last.queue)
    } finally {
      done.current += 1
    }
  }

  return {
    asked: { data: error === null ? queue : undefined, error, refetch: look, dataUpdatedAt: 0 },
    isAlone,
    busy,
    problem,
    /**
     * Runs one action at a time.
     * @param work must throw only a `Problem`
     */
    act(this: void, work: () => Promise<void>): void {
      if (busy) return
      setBusy(true)
      setProblem(null)
      void work()
        .catch(setProblem)
        .finally(() => setBusy(false))
    },
    take(this: void, lane: BodyOf<typeof putTicket>['lane']) {
      const ticketId = newId()
      return thereOrHere(
        async (signal) => {
          const given = await call(putTicket, { params: { ...params, ticketId }, body: { lane } }, signal)
          // Cache the updated queue before showing the number, so that the offline fallback includes this ticket.
          see(await call(getQueue, { params }, signal), false)
          return given
        },
        (last) => {
          const taken = withTicket(last, ticketId, lane)
          if (taken === undefined) throw new Problem('WRONG_STATE', 409, allTaken[currentLanguage()])
          see(taken[0], true)
          return taken[1]
        },
      )
    },
    callAt: (body: BodyOf<typeof callTicket>) =>
      thereOrHere(
        async (signal) => see(await call(callTicket, { params, body }, signal), false),
        (last) => see(withCall(last, body), true),
      ),
  }
}
