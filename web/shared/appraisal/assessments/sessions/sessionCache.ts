/** Caches a session, encrypted, on the expert's device so that the scoring pad works and reopens offline. */
import { useEffect, useRef, useState } from 'react'
import type { Operation } from '#contract/operation'
import { getSeatedSession, putPad } from '#contract/appraisal/sessions'
import { call } from '../../../client.ts'
import { loadDraft, saveDraft } from '../../../offline/drafts.ts'
import { openAccountStore } from '../../../offline/accountStore.ts'
import { getSyncState } from '../../../offline/syncState.ts'
import { useSync } from '../../../offline/useSync.ts'
import { useOperation } from '../../../query.ts'
import { useSession } from '../../../session.tsx'
import { type At, followMilliseconds, type Seated } from './translations.ts'

const padDraftName = (sessionId: string): string => `pad ${sessionId}`

/**
 * Polls the session and falls back to the cached copy when offline. Other experts' notes and marks are never cached. The copy is cleared
 * when the expert loses the seat.
 */
export function useExpertSession(params: At) {
  const { accountId } = useSession().me
  const name = `session ${params.sessionId}`
  const request = useOperation(getSeatedSession, { params }, { refetchInterval: followMilliseconds })
  const [cached, setCached] = useState<Seated>()
  const { data, error, failureCount } = request
  const isGone = error?.code === 'NOT_FOUND' || error?.code === 'ASSESSMENT_CLOSED'
  const own = data && { ...data, heldSeconds: data.heldSeconds - (data.heldSeconds % 60), notes: data.notes.filter(({ isOwn }) => isOwn) }
  const toCache = isGone ? '' : own && JSON.stringify({ ...own, calibration: null })
  useEffect(() => {
    const syncCache = async () => {
      const store = await openAccountStore(accountId)
      if (toCache !== undefined) return store?.keepWord(name, toCache)
      const text = await store?.word(name)
      if (text) setCached(JSON.parse(text) as Seated)
    }
    syncCache().catch(() => {})
  }, [accountId, name, toCache])
  const { reached, open } = useSync()
  // The last expert's submission reveals the marks and removes the pad at once, before it can clear its own draft.
  const isRevealed = Boolean(data?.calibration)
  useEffect(() => {
    if (open && isRevealed) saveDraft(accountId, padDraftName(params.sessionId), null)
  }, [open, isRevealed, accountId, params.sessionId])
  return { ...request, data: isGone ? undefined : (data ?? (failureCount > 0 || !reached ? cached : undefined)) }
}

/** Returns this session's pending and rejected offline commands for one operation. */
export function useSessionCommands({ id }: Operation, { sessionId }: At) {
  const { waiting, told } = useSync()
  const matches = ({ operation, params }: (typeof waiting)[number]) => operation === id && params['sessionId'] === sessionId
  return { waiting: waiting.filter(matches), refused: told.filter(({ act }) => matches(act)) }
}

interface PadChanges {
  marks: Record<string, number | null>
  reasons: Record<string, string>
  editedAt?: Record<string, string>
}

const debounceMilliseconds = 600
const retryMilliseconds = 4000
const noChanges: PadChanges = { marks: {}, reasons: {} }
const isEmpty = ({ marks, reasons }: PadChanges) => Object.keys({ ...marks, ...reasons }).length === 0

/**
 * Returns the server's draft marks with unsent local edits applied on top. Only the edits are sent, each with its time, so two devices merge
 * and the newer edit of an indicator wins.
 * @param isOpen false once the marks are submitted or no longer accepted
 * @param refetch reloads the session
 */
export function useScoringDraft(params: At, { own }: Seated, isOpen: boolean, refetch: () => Promise<unknown>) {
  const { accountId } = useSession().me
  const { organisationId, sessionId } = params
  const name = padDraftName(sessionId)
  const [written, setUnsent] = useState(() => (loadDraft(accountId, name) as PadChanges | null) ?? noChanges)
  const unsent = isOpen ? written : noChanges
  const sending = useRef<Promise<unknown>>(Promise.resolve())
  useEffect(() => {
    saveDraft(accountId, name, isEmpty(unsent) ? null : unsent)
    if (isEmpty(unsent)) return undefined
    let isCurrent = true
    const send = async () => {
      if (!isCurrent) return
      await call(putPad, { params: { organisationId, sessionId }, body: unsent })
      await refetch()
      if (isCurrent) setUnsent((now) => (now === unsent ? noChanges : now))
    }
    // Send requests in sequence so that the latest edit wins.
    const queue = () => void (sending.current = sending.current.then(send).catch(() => {}))
    const [debounceTimer, retryTimer] = [setTimeout(queue, debounceMilliseconds), setInterval(queue, retryMilliseconds)]
    return () => {
      isCurrent = false
      clearTimeout(debounceTimer)
      clearInterval(retryTimer)
    }
  }, [accountId, name, organisationId, sessionId, unsent, refetch])
  return {
    marks: { ...own.marks, ...unsent.marks },
    reasons: { ...own.reasons, ...unsent.reasons },
    isSent: isEmpty(unsent),
    write: ({ marks, reasons }: Partial<PadChanges>) => {
      const at = new Date(Date.now() + (getSyncState().offsetMs ?? 0)).toISOString()
      const editedAt = Object.fromEntries(Object.keys({ ...marks, ...reasons }).map((code) => [code, at]))
      setUnsent((now) => ({
        marks: { ...now.marks, ...marks },
        reasons: { ...now.reasons, ...reasons },
        editedAt: { ...now.editedAt, ...editedAt },
      }))
    },
  }
}
