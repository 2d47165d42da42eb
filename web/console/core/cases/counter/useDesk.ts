/** State and actions of the counter page. Its local data is refreshed whenever the server is reachable. */
import { useEffect, useMemo, useState } from 'react'
import { openCase, takeStep } from '#contract/core/cases'
import { putLease } from '#contract/core/counter'
import type { Operation } from '#contract/operation'
import type { Answers } from '#procedures'
import { call, type Input, type Problem } from '../../../../shared/client.ts'
import { dayOf } from '../../../../shared/dates.ts'
import { syncNow } from '../../../../shared/offline/syncState.ts'
import { act, readTold, storeOf } from '../../../../shared/offline/offline.ts'
import type { SealedStore } from '../../../../shared/offline/encryptedStore.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { useToday } from '../../../ui/field/today.ts'
import { fetchKit, type Kit, type Offered } from './kit.ts'
import { Numbers } from './numbers.ts'
import { keepSlip, readSlips, type Slip, slipOf, takenOf } from './slips.ts'
import { type Application, type Opening, openingOf, stepOf } from './taking.ts'

/** Converts a timestamp from this computer's clock to the date on the server's clock. */
export const dayHere = (moment: number): string => dayOf(new Date(moment + (syncNow().offsetMs ?? 0)))

export type Desk = ReturnType<typeof useDesk>

export function useDesk(accountId: string, officeId: string) {
  const sync = useSync()
  const today = useToday()
  /** Null if this browser has no offline storage. The counter then works only online. */
  const [store, setStore] = useState<SealedStore | null>()
  const [kit, setKit] = useState<Kit>()
  const [problem, setProblem] = useState<Problem>()
  const [slips, setSlips] = useState<readonly Slip[]>([])
  const [left, setLeft] = useState<number>()
  const numbers = useMemo(() => (store ? new Numbers(store, officeId) : undefined), [store, officeId])

  useEffect(() => {
    const read = async () => {
      const opened = await storeOf(accountId)
      const kept = await opened?.word(`kit ${officeId}`)
      if (kept !== undefined) setKit((fresher) => fresher ?? (JSON.parse(kept) as Kit))
      setStore(opened ?? null)
    }
    void read()
  }, [accountId, officeId])

  useEffect(() => {
    if (store === undefined) return
    const renew = async () => {
      const fresh = await fetchKit(officeId)
      await store?.keepWord(`kit ${officeId}`, JSON.stringify(fresh)).catch(() => {})
      setKit(fresh)
    }
    renew().catch(setProblem)
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- again each day, and when the network is back
  }, [store, officeId, sync.reached, today])

  useEffect(() => {
    if (!store || numbers === undefined) return
    const look = async () => {
      setSlips(await readSlips(store, officeId))
      setLeft(await numbers.left())
      if (!sync.reached) return
      const lease = (leaseId: string, count: number) => call(putLease, { params: { organisationId: officeId, leaseId }, body: { count } })
      await numbers.topUp(lease, dayHere(Date.now()))
      setLeft(await numbers.left())
    }
    // Ignore errors: the page already shows how many numbers are left.
    look().catch(() => {})
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- rerun when any tab queues a command
  }, [store, numbers, officeId, sync.reached, sync.waiting, today])

  const send = <O extends Operation>(operation: O, input: Input<O>) => (store ? act(operation, input) : call(operation, input))

  async function keep(caseId: string, slip: Slip | undefined): Promise<void> {
    setSlips(store ? await keepSlip(store, officeId, caseId, slip) : slip === undefined ? [] : [slip])
  }

  /** Marks the server's results for a case as read. */
  async function putAway(caseId: string): Promise<void> {
    for (const { act: written } of syncNow().told) if (written.params['caseId'] === caseId) await readTold(written.id)
  }

  return {
    store,
    kit,
    problem,
    left,
    reached: sync.reached,
    taken: takenOf(slips, sync, officeId, kit?.offered ?? []),
    putAway,
    /**
     * Assigns a case number and a receipt code.
     * @param before the rejected input and its error
     */
    async number(application: Application, before?: { opening: Opening; why: Pick<Problem, 'fields'> }): Promise<Opening> {
      const is = (path: string) => before?.why.fields.some((field) => field.path === path) === true
      if (is('body.number')) await numbers?.forget()
      const body = before && {
        ...before.opening.body,
        ...(is('body.number') && { number: undefined }),
        // A form completed again under another version gets a new time of receipt.
        ...(before.opening.body.version !== application.version && { deviceAt: undefined }),
      }
      return openingOf(numbers, officeId, application, before && body && { ...before.opening, body })
    },
    /** @throws Problem if the server rejects the case immediately */
    async open(opening: Opening, offered: Offered): Promise<void> {
      await send(openCase, opening)
      const { caseId } = opening.params
      // A step queued after a rejected opening was rejected too, so dismiss its result.
      for (const { act: step } of syncNow().told)
        if (step.operation === takeStep.id && step.params['caseId'] === caseId) await readTold(step.id)
      await keep(caseId, slipOf(opening, offered))
    },
    /**
     * Completes a case at the counter.
     * @throws Problem if the server rejects the step immediately
     */
    async end(
      { caseId, code, words, promised, number, secret, at, name, areaCode, lines }: Slip,
      step: string,
      answers: Answers,
    ): Promise<void> {
      await putAway(caseId)
      await send(takeStep, stepOf({ params: { organisationId: officeId, caseId } }, step, answers))
      await keep(caseId, { caseId, code, words, promised, number, secret, at, name, areaCode, lines, ended: true })
    },
    async giveUp(caseId: string): Promise<void> {
      await keep(caseId, undefined)
      await putAway(caseId)
    },
  }
}
