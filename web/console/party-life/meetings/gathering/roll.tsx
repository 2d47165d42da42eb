/**
 * Optimistic updates for the roll call. Marks appear immediately, are sent in small batches, and stay in sessionStorage until the server
 * has saved them.
 */
import { useQueryClient } from '@tanstack/react-query'
import { useCallback, useEffect, useSyncExternalStore } from 'react'
import { putAttendance } from '#contract/party-life/attendance'
import { attendanceStates } from '#contract/party-life/meetings'
import type { Problem } from '../../../../shared/client.ts'
import { onDraftsCleared } from '../../../../shared/form/draft.ts'
import { type Gathering, useGatheringMutation } from '../../../../shared/party-life/meetings/gathering.ts'

export type RollRow = Gathering['roster'][number]
type Mark = Pick<RollRow, 'state' | 'leaveReason'> & { deviceAt: string }
type Marks = Readonly<Record<string, Mark>>

const batchMilliseconds = 200
const noMarks: Marks = {}
const storageKeyOf = (gatheringId: string) => `yigongli.draft.roll.${gatheringId}`

/** Unsaved marks by gathering id. The heading and the list share them. */
const pendingMarks = new Map<string, Marks>()
const listeners = new Set<() => void>()
onDraftsCleared(() => pendingMarks.clear())

function marksOf(gatheringId: string): Marks {
  const cached = pendingMarks.get(gatheringId)
  if (cached !== undefined) return cached
  let stored: Marks = noMarks
  try {
    stored = (JSON.parse(sessionStorage.getItem(storageKeyOf(gatheringId)) ?? 'null') as Marks | null) ?? noMarks
  } catch {
    // Storage is unavailable or unreadable, so start with no marks.
  }
  pendingMarks.set(gatheringId, stored)
  return stored
}

function setPendingMarks(gatheringId: string, marks: Marks): void {
  pendingMarks.set(gatheringId, marks)
  try {
    if (Object.keys(marks).length === 0) sessionStorage.removeItem(storageKeyOf(gatheringId))
    else sessionStorage.setItem(storageKeyOf(gatheringId), JSON.stringify(marks))
  } catch {
    // Storage is unavailable, but the marks are still in memory.
  }
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the roster with unsaved marks applied, and the number of those marks. */
export function useRoll(gathering: Gathering): { rows: RollRow[]; waiting: number } {
  const marks = useSyncExternalStore(subscribe, () => marksOf(gathering.id))
  return { rows: gathering.roster.map((row) => ({ ...row, ...marks[row.memberId] })), waiting: Object.keys(marks).length }
}

interface RollCallActions {
  mark: (rows: readonly RollRow[], state: RollRow['state'], leaveReason?: RollRow['leaveReason']) => void
  problem: Problem | null
  again: () => void
}

/** The states that the recorder can set, in the order of their digit keys. */
export const markableStates = attendanceStates.filter((state) => state !== 'EXPECTED' && state !== 'EXCUSED_LONG_TERM')

/** Records attendance. `mark` shows and queues marks, `problem` is the last batch's error, and `again` retries it. */
export function useRollCall(gathering: Gathering): RollCallActions {
  const queries = useQueryClient()
  const action = useGatheringMutation(gathering)
  const { busy, problem, reset } = action
  const marks = useSyncExternalStore(subscribe, () => marksOf(gathering.id))
  const send = useCallback(async () => {
    const sent = marksOf(gathering.id)
    const rows = Object.entries(sent).map(([memberId, mark]) => ({ memberId, ...mark }))
    if (rows.length === 0) return
    await queries.cancelQueries({ queryKey: ['meetings.getGathering'] })
    await action.run(putAttendance, { body: { rows } })
    // Keep marks that changed during the request for the next batch.
    setPendingMarks(
      gathering.id,
      Object.fromEntries(Object.entries(marksOf(gathering.id)).filter(([memberId, mark]) => sent[memberId] !== mark)),
    )
    // oxlint-disable-next-line react/exhaustive-deps
  }, [gathering.id])
  useEffect(() => {
    if (busy || problem !== null || marks === noMarks || Object.keys(marks).length === 0) return undefined
    const timer = setTimeout(() => void send().catch(() => {}), batchMilliseconds)
    return () => clearTimeout(timer)
  }, [marks, busy, problem, send])
  useEffect(() => {
    if (problem === null) return undefined
    window.addEventListener('online', reset)
    return () => window.removeEventListener('online', reset)
  }, [problem, reset])
  return {
    mark(rows, state, leaveReason = null) {
      const deviceAt = new Date().toISOString()
      setPendingMarks(gathering.id, {
        ...marksOf(gathering.id),
        ...Object.fromEntries(rows.map((row) => [row.memberId, { state, leaveReason, deviceAt }])),
      })
      reset()
    },
    problem,
    again: reset,
  }
}
