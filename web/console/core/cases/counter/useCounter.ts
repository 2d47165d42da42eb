/** State and actions of the counter page. Its local data is refreshed whenever the server is reachable. */
import { useEffect, useMemo, useState } from 'react'
import { openCase, takeStep } from '#contract/core/cases'
import { putLease } from '#contract/core/counter'
import type { Operation } from '#contract/operation'
import type { Answers } from '#procedures'
import { call, type Input, type Problem } from '../../../../shared/client.ts'
import { dayOf } from '../../../../shared/dates.ts'
import { getSyncState } from '../../../../shared/offline/syncState.ts'
import { dismissCommandNotice, openAccountStore } from '../../../../shared/offline/accountStore.ts'
import { act } from '../../../../shared/offline/offline.ts'
import type { EncryptedStore } from '../../../../shared/offline/encryptedStore.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { useToday } from '../../../ui/field/today.ts'
import { fetchCounterCatalogue, type CounterCatalogue, type CounterItem } from './catalogue.ts'
import { useHeartbeat, usePagesCached } from './connection.ts'
import { CaseNumberPool } from './numbers.ts'
import { saveSlip, readSlips, type Slip, slipOf, trackSlips } from './slips.ts'
import { type Application, type OpenCaseInput, buildOpenCaseInput, buildStepInput } from './commands.ts'

/** Converts a timestamp from this computer's clock to the date on the server's clock. */
export const serverDayOf = (moment: number): string => dayOf(new Date(moment + (getSyncState().offsetMs ?? 0)))

export type CounterState = ReturnType<typeof useCounter>

export function useCounter(accountId: string, officeId: string) {
  const sync = useSync()
  const today = useToday()
  /** Null if this browser has no offline storage. The counter then works only online. */
  const [store, setStore] = useState<EncryptedStore | null>()
  const [kit, setKit] = useState<CounterCatalogue>()
  const [isKitCached, setKitCached] = useState(false)
  const arePagesCached = usePagesCached()
  useHeartbeat(officeId)
  const [problem, setProblem] = useState<Problem>()
  const [slips, setSlips] = useState<readonly Slip[]>([])
  const [left, setLeft] = useState<number>()
  const numbers = useMemo(() => (store ? new CaseNumberPool(store, officeId) : undefined), [store, officeId])

  useEffect(() => {
    const read = async () => {
      const opened = await openAccountStore(accountId)
      const cached = await opened?.word(`kit ${officeId}`)
      if (cached !== undefined) setKit((fresher) => fresher ?? (JSON.parse(cached) as CounterCatalogue))
      setKitCached(cached !== undefined)
      setStore(opened ?? null)
    }
    void read()
  }, [accountId, officeId])

  useEffect(() => {
    if (store === undefined) return
    const renew = async () => {
      const fresh = await fetchCounterCatalogue(officeId)
      await store?.keepWord(`kit ${officeId}`, JSON.stringify(fresh)).then(
        () => setKitCached(true),
        () => {},
      )
      setKit(fresh)
    }
    renew().catch(setProblem)
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- again each day, and when the network is back
  }, [store, officeId, sync.reached, today])

  useEffect(() => {
    if (!store || numbers === undefined) return
    const refresh = async () => {
      setSlips(await readSlips(store, officeId))
      setLeft(await numbers.left())
      if (!sync.reached) return
      const lease = (leaseId: string, count: number) => call(putLease, { params: { organisationId: officeId, leaseId }, body: { count } })
      await numbers.topUp(lease, serverDayOf(Date.now()))
      setLeft(await numbers.left())
    }
    // Ignore errors: the page already shows how many numbers are left.
    refresh().catch(() => {})
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- rerun when any tab queues a command
  }, [store, numbers, officeId, sync.reached, sync.waiting, today])

  const send = <O extends Operation>(operation: O, input: Input<O>) => (store ? act(operation, input) : call(operation, input))

  async function storeSlip(caseId: string, slip: Slip | undefined): Promise<void> {
    setSlips(store ? await saveSlip(store, officeId, caseId, slip) : slip === undefined ? [] : [slip])
  }

  /** Marks the server's results for a case as read. */
  async function putAway(caseId: string): Promise<void> {
    for (const { act: written } of getSyncState().told) if (written.params['caseId'] === caseId) await dismissCommandNotice(written.id)
  }

  return {
    store,
    kit,
    problem,
    left,
    reached: sync.reached,
    /** The pages, the user's posts, the catalogue and some case numbers are stored on this computer. */
    isReadyOffline: arePagesCached && sync.asOf !== null && isKitCached && (left ?? 0) > 0,
    taken: trackSlips(slips, sync, officeId, kit?.offered ?? []),
    putAway,
    /**
     * Assigns a case number and a receipt code.
     * @param before the rejected input and its error
     */
    async number(application: Application, before?: { opening: OpenCaseInput; why: Pick<Problem, 'fields'> }): Promise<OpenCaseInput> {
      const hasErrorAt = (path: string) => before?.why.fields.some((field) => field.path === path) === true
      if (hasErrorAt('body.number')) await numbers?.forget()
      const body = before && {
        ...before.opening.body,
        ...(hasErrorAt('body.number') && { number: undefined }),
        // A form completed again under another version gets a new time of receipt.
        ...(before.opening.body.version !== application.version && { deviceAt: undefined }),
      }
      return buildOpenCaseInput(numbers, officeId, application, before && body && { ...before.opening, body })
    },
    /** @throws Problem if the server rejects the case immediately */
    async open(opening: OpenCaseInput, offered: CounterItem): Promise<void> {
      await send(openCase, opening)
      const { caseId } = opening.params
      // A step queued after a rejected opening was rejected too, so dismiss its result.
      for (const { act: step } of getSyncState().told)
        if (step.operation === takeStep.id && step.params['caseId'] === caseId) await dismissCommandNotice(step.id)
      await storeSlip(caseId, slipOf(opening, offered))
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
      await send(takeStep, buildStepInput({ params: { organisationId: officeId, caseId } }, step, answers))
      await storeSlip(caseId, { caseId, code, words, promised, number, secret, at, name, areaCode, lines, ended: true })
    },
    async giveUp(caseId: string): Promise<void> {
      await storeSlip(caseId, undefined)
      await putAway(caseId)
    },
  }
}
