/** What an expert's device keeps of a session, sealed, so that the pad works and opens again without a line. */
import { useEffect, useRef, useState } from 'react'
import type { Operation } from '#contract/operation'
import { getSeatedSession, putPad } from '#contract/appraisal/sessions'
import { call } from '../../../client.ts'
import { draftOf, keepDraft } from '../../../offline/drafts.ts'
import { storeOf } from '../../../offline/offline.ts'
import { useSync } from '../../../offline/useSync.ts'
import { useOperation } from '../../../query.ts'
import { useSession } from '../../../session.tsx'
import { type At, followMilliseconds, type Seated } from './translations.ts'

/** The session as the platform says, or as it last said. Nothing of another expert is kept, and nothing once the seat is gone. */
export function useSeated(params: At) {
  const { accountId } = useSession().me
  const name = `session ${params.sessionId}`
  const request = useOperation(getSeatedSession, { params }, { refetchInterval: followMilliseconds })
  const [kept, setKept] = useState<Seated>()
  const { data, error, failureCount } = request
  const isGone = error?.code === 'NOT_FOUND' || error?.code === 'ASSESSMENT_CLOSED'
  const own = data && { ...data, heldSeconds: data.heldSeconds - (data.heldSeconds % 60), notes: data.notes.filter(({ isOwn }) => isOwn) }
  const toKeep = isGone ? '' : own && JSON.stringify({ ...own, calibration: null })
  useEffect(() => {
    const look = async () => {
      const store = await storeOf(accountId)
      if (toKeep !== undefined) return store?.keepWord(name, toKeep)
      const text = await store?.word(name)
      if (text) setKept(JSON.parse(text) as Seated)
    }
    look().catch(() => {})
  }, [accountId, name, toKeep])
  const { reached } = useSync()
  return { ...request, data: isGone ? undefined : (data ?? (failureCount > 0 || !reached ? kept : undefined)) }
}

/** What was done in this session without a line: still on its way, or refused when it arrived. */
export function useActs({ id }: Operation, { sessionId }: At) {
  const { waiting, told } = useSync()
  const isIt = ({ operation, params }: (typeof waiting)[number]) => operation === id && params['sessionId'] === sessionId
  return { waiting: waiting.filter(isIt), refused: told.filter(({ act }) => isIt(act)) }
}

interface Changes {
  marks: Record<string, number | null>
  reasons: Record<string, string>
}

const pauseMilliseconds = 600
const againMilliseconds = 4000
const none: Changes = { marks: {}, reasons: {} }
const isEmpty = ({ marks, reasons }: Changes) => Object.keys({ ...marks, ...reasons }).length === 0

/**
 * The pad is what the platform keeps, with what has been written here and not sent yet over it. Only those changes travel, so no clock decides between
 * two devices.
 * @param isOpen false once the marks are given, or no longer taken
 * @param refetch reads the session again
 */
export function usePad(params: At, { own }: Seated, isOpen: boolean, refetch: () => Promise<unknown>) {
  const { accountId } = useSession().me
  const { organisationId, sessionId } = params
  const name = `pad ${sessionId}`
  const [written, setUnsent] = useState(() => (draftOf(accountId, name) as Changes | null) ?? none)
  const unsent = isOpen ? written : none
  const sending = useRef<Promise<unknown>>(Promise.resolve())
  useEffect(() => {
    keepDraft(accountId, name, isEmpty(unsent) ? null : unsent)
    if (isEmpty(unsent)) return undefined
    let isCurrent = true
    const send = async () => {
      if (!isCurrent) return
      await call(putPad, { params: { organisationId, sessionId }, body: unsent })
      await refetch()
      if (isCurrent) setUnsent((now) => (now === unsent ? none : now))
    }
    // One after the other, so that the last word stays.
    const queue = () => void (sending.current = sending.current.then(send).catch(() => {}))
    const [soon, again] = [setTimeout(queue, pauseMilliseconds), setInterval(queue, againMilliseconds)]
    return () => {
      isCurrent = false
      clearTimeout(soon)
      clearInterval(again)
    }
  }, [accountId, name, organisationId, sessionId, unsent, refetch])
  return {
    marks: { ...own.marks, ...unsent.marks },
    reasons: { ...own.reasons, ...unsent.reasons },
    isSent: isEmpty(unsent),
    write: ({ marks, reasons }: Partial<Changes>) =>
      setUnsent((now) => ({ marks: { ...now.marks, ...marks }, reasons: { ...now.reasons, ...reasons } })),
  }
}
