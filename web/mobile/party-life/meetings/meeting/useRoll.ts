/**
 * Queue for roll-call changes. A tap shows at once, goes to the outbox after a short delay, and is then sent automatically. The page shows
 * "Saved" only when the server has it.
 */
import { type QueryClient, useQueryClient } from '@tanstack/react-query'
import { useEffect, useMemo, useRef, useState } from 'react'
import { putAttendance } from '#contract/party-life/attendance'
import { getGathering } from '#contract/party-life/meetings'
import { call, Problem } from '../../../../shared/client.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import type { Attendance, Gathering, GatheringPath } from './gathering.ts'

export type AttendanceChange = Pick<Attendance, 'memberId' | 'state' | 'leaveReason'> & { deviceAt: string }

/** Taps within this interval are sent as one batch. */
const debounceMilliseconds = 250

export interface RollCallState {
  /** Changes that the server has not confirmed, by member ID. */
  waiting: ReadonlyMap<string, AttendanceChange>
  mark: (marks: readonly Omit<AttendanceChange, 'deviceAt'>[]) => void
  /** Time of the last successful save, ISO 8601. */
  savedAt: string | undefined
  problem: Problem | null
}

export function useRoll({ organisationId, id: gatheringId }: Gathering): RollCallState {
  const params = useMemo(() => ({ organisationId, gatheringId }), [organisationId, gatheringId])
  const queries = useQueryClient()
  const sync = useSync()
  const [tapped, setTapped] = useState<ReadonlyMap<string, AttendanceChange>>(new Map())
  const [savedAt, setSavedAt] = useState<string>()
  const [problem, setProblem] = useState<Problem | null>(null)
  const latest = useRef({ tapped, params })
  /** Changes that are being written to the outbox, tracked so that none is written twice. */
  const writing = useRef(new Set<AttendanceChange>())

  // In the outbox, but not yet confirmed by the server.
  const queued = useMemo(() => {
    const commands = sync.waiting.filter(
      (command) => command.operation === putAttendance.id && command.params['gatheringId'] === gatheringId,
    )
    return new Map(
      commands.flatMap(({ body }) =>
        (body as { rows: AttendanceChange[] }).rows.map((mark): [string, AttendanceChange] => [mark.memberId, mark]),
      ),
    )
  }, [sync.waiting, gatheringId])

  useEffect(() => {
    latest.current = { tapped, params }
    if (getUnsavedChanges(tapped, writing.current).size === 0 || problem !== null) return undefined

    async function write() {
      const marks = getUnsavedChanges(tapped, writing.current)
      for (const mark of marks.values()) writing.current.add(mark)
      try {
        await saveChanges(queries, params, marks)
        setSavedAt(new Date().toISOString())
      } catch (error) {
        if (!(error instanceof Problem)) throw error
        setProblem(error)
      } finally {
        for (const mark of marks.values()) writing.current.delete(mark)
        setTapped((now) => new Map([...now].filter(([memberId, mark]) => marks.get(memberId) !== mark)))
      }
    }

    const timer = setTimeout(() => void write(), debounceMilliseconds)
    return () => clearTimeout(timer)
  }, [tapped, problem, params, queries])

  // Save the last taps immediately when the user leaves the page or the app.
  useEffect(() => {
    const inFlight = writing.current
    const write = () => {
      const { tapped: all, params: where } = latest.current
      const left = getUnsavedChanges(all, inFlight)
      latest.current = { tapped: new Map(), params: where }
      if (left.size > 0) saveChanges(queries, where, left).catch(() => {})
    }
    window.addEventListener('pagehide', write)
    return () => {
      window.removeEventListener('pagehide', write)
      write()
    }
  }, [queries])

  const waiting = useMemo(() => new Map([...queued, ...tapped]), [queued, tapped])
  return {
    waiting,
    savedAt,
    problem: problem ?? (queued.size > 0 && !sync.reached ? new Problem('OFFLINE', 0, '') : null),
    mark(marks) {
      const deviceAt = new Date().toISOString()
      setProblem(null)
      setTapped((now) => new Map([...now, ...marks.map((mark): [string, AttendanceChange] => [mark.memberId, { ...mark, deviceAt }])]))
    },
  }
}

const getUnsavedChanges = (
  tapped: ReadonlyMap<string, AttendanceChange>,
  writing: ReadonlySet<AttendanceChange>,
): ReadonlyMap<string, AttendanceChange> => new Map([...tapped].filter(([, mark]) => !writing.has(mark)))

/** Saves attendance changes and updates the cached gathering with the response. */
async function saveChanges(queries: QueryClient, params: GatheringPath, marks: ReadonlyMap<string, AttendanceChange>): Promise<void> {
  const gathering = await call(putAttendance, { params, body: { rows: [...marks.values()] } })
  await queries.cancelQueries({ queryKey: [getGathering.id] })
  // The offline response is incomplete if the gathering is not cached on the device, so refetch it.
  if ('roster' in gathering) queries.setQueryData([getGathering.id, { params }], gathering)
  else await queries.invalidateQueries({ queryKey: [getGathering.id] })
}
