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
import { getSyncState } from '../../../shared/offline/syncState.ts'
import { timeoutSignal } from '../../../shared/request.ts'

/** The polling interval and the request timeout. */
const [pollMilliseconds, timeoutMilliseconds] = [5000, 5000]

interface CachedQueue {
  officeId: string
  queue: Kept
  /** True if there are local changes that have not been uploaded. */
  isUnsent: boolean
}

const isUnreachable = (error: unknown) => error instanceof Problem && (error.code === 'OFFLINE' || error.status >= 500)

export function useQueue(officeId: string) {
  const params = { organisationId: officeId }
  const [queue, setQueue] = useState<Queue>()
  const [error, setError] = useState<Problem | null>(null)
  const [problem, setProblem] = useState<Problem | null>(null)
  const [isAlone, setAlone] = useState(false)
  const [busy, setBusy] = useState(false)
  /** Incremented on each change, so that the response to an earlier poll cannot overwrite the change. */
  const changeCount = useRef(0)

  function loadCached() {
    const last = JSON.parse(loadLocal('queue') ?? 'null') as CachedQueue | null
    const today = dayOf(new Date(Date.now() + (getSyncState().offsetMs ?? 0)))
    return last?.officeId === officeId ? { queue: onDay(last.queue, today), isUnsent: last.isUnsent } : undefined
  }

  function storeQueue(latest: Queue, isOffline: boolean, isUnsent = isOffline): Queue {
    saveLocal('queue', JSON.stringify({ officeId, queue: latest, isUnsent } satisfies CachedQueue))
    setQueue(latest)
    setAlone(isOffline)
    setError(null)
    return latest
  }

  async function refresh(): Promise<void> {
    const [before, last, signal] = [changeCount.current, loadCached(), timeoutSignal(timeoutMilliseconds)]
    try {
      const latest = await (last?.isUnsent === true
        ? call(putQueue, { params, body: last.queue.today }, signal)
        : call(getQueue, { params }, signal))
      if (before === changeCount.current) storeQueue(latest, false)
    } catch (cause) {
      if (before !== changeCount.current) return
      if (isUnreachable(cause) && last !== undefined) storeQueue(last.queue, true, last.isUnsent)
      else setError(cause as Problem)
    }
  }
  const onPoll = useEffectEvent(refresh)
  useEffect(() => {
    const poll = () => void onPoll()
    poll()
    const timer = setInterval(poll, pollMilliseconds)
    window.addEventListener('online', poll)
    return () => {
      clearInterval(timer)
      window.removeEventListener('online', poll)
    }
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- refresh immediately when the office changes
  }, [officeId])

  /**
   * Runs an action remotely, or locally when offline. If only the response was lost, both sides get the same result and the later upload
   * merges them.
   */
  async function remoteOrLocal<T>(remote: (signal: AbortSignal) => Promise<T>, local: (last: Queue) => T): Promise<T> {
    const last = loadCached()
    changeCount.current += 1
    try {
      return last !== undefined && (isAlone || last.isUnsent) ? local(last.queue) : await remote(timeoutSignal(timeoutMilliseconds))
    } catch (cause) {
      if (!isUnreachable(cause) || last === undefined) throw cause
      return local(last.queue)
    } finally {
      changeCount.current += 1
    }
  }

  return {
    asked: { data: error === null ? queue : undefined, error, refetch: refresh, dataUpdatedAt: 0 },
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
      return remoteOrLocal(
        async (signal) => {
          const ticket = await call(putTicket, { params: { ...params, ticketId }, body: { lane } }, signal)
          // Cache the updated queue before showing the number, so that the offline fallback includes this ticket.
          storeQueue(await call(getQueue, { params }, signal), false)
          return ticket
        },
        (last) => {
          const taken = withTicket(last, ticketId, lane)
          if (taken === undefined) throw new Problem('WRONG_STATE', 409, allTaken[currentLanguage()])
          storeQueue(taken[0], true)
          return taken[1]
        },
      )
    },
    callAt: (body: BodyOf<typeof callTicket>) =>
      remoteOrLocal(
        async (signal) => storeQueue(await call(callTicket, { params, body }, signal), false),
        (last) => storeQueue(withCall(last, body), true),
      ),
  }
}
