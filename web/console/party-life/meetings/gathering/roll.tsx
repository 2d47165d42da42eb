/**
 * Optimistic updates for the roll call. Marks appear immediately, are sent in small batches, and stay in sessionStorage until the server
 * has saved them.
 */
import { useQueryClient } from '@tanstack/react-query'
import { useCallback, useEffect, useSyncExternalStore } from 'react'
import { putAttendance } from '#contract/party-life/attendance'
import { attendanceStates } from '#contract/party-life/meetings'
import type { Problem } from '../../../../shared/client.ts'
import { onForget } from '../../../ui/field/draft.ts'
import { type Gathering, useStep } from '../../../../shared/party-life/meetings/gathering.ts'

export type RollRow = Gathering['roster'][number]
type Mark = Pick<RollRow, 'state' | 'leaveReason'> & { deviceAt: string }
type Marks = Readonly<Record<string, Mark>>

const batchMilliseconds = 200
const nothing: Marks = {}
const nameOf = (gatheringId: string) => `yigongli.draft.roll.${gatheringId}`

/** Unsaved marks by gathering id. The heading and the list share them. */
const held = new Map<string, Marks>()
const listeners = new Set<() => void>()
onForget(() => held.clear())

function marksOf(gatheringId: string): Marks {
  const known = held.get(gatheringId)
  if (known !== undefined) return known
  let kept: Marks = nothing
  try {
    kept = (JSON.parse(sessionStorage.getItem(nameOf(gatheringId)) ?? 'null') as Marks | null) ?? nothing
  } catch {
    // Storage is unavailable or unreadable, so start with no marks.
  }
  held.set(gatheringId, kept)
  return kept
}

function hold(gatheringId: string, marks: Marks): void {
  held.set(gatheringId, marks)
  try {
    if (Object.keys(marks).length === 0) sessionStorage.removeItem(nameOf(gatheringId))
    else sessionStorage.setItem(nameOf(gatheringId), JSON.stringify(marks))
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

interface RollCalling {
  mark: (rows: readonly RollRow[], state: RollRow['state'], leaveReason?: RollRow['leaveReason']) => void
  problem: Problem | null
  again: () => void
}

/** The states that the recorder can set, in the order of their digit keys. */
export const markable = attendanceStates.filter((state) => state !== 'EXPECTED' && state !== 'EXCUSED_LONG_TERM')

/** Records attendance. `mark` shows and queues marks, `problem` is the last batch's error, and `again` retries it. */
export function useRollCall(gathering: Gathering): RollCalling {
  const queries = useQueryClient()
  const action = useStep(gathering)
  const { busy, problem, reset } = action
  const marks = useSyncExternalStore(subscribe, () => marksOf(gathering.id))
  const send = useCallback(async () => {
    const sent = marksOf(gathering.id)
    const rows = Object.entries(sent).map(([memberId, mark]) => ({ memberId, ...mark }))
    if (rows.length === 0) return
    await queries.cancelQueries({ queryKey: ['meetings.getGathering'] })
    await action.run(putAttendance, { body: { rows } })
    // Keep marks that changed during the request for the next batch.
    hold(gathering.id, Object.fromEntries(Object.entries(marksOf(gathering.id)).filter(([memberId, mark]) => sent[memberId] !== mark)))
    // oxlint-disable-next-line react/exhaustive-deps
  }, [gathering.id])
  useEffect(() => {
    if (busy || problem !== null || marks === nothing || Object.keys(marks).length === 0) return undefined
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
      hold(gathering.id, {
        ...marksOf(gathering.id),
        ...Object.fromEntries(rows.map((row) => [row.memberId, { state, leaveReason, deviceAt }])),
      })
      reset()
    },
    problem,
    again: reset,
  }
}
