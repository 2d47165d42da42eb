/** The counter behind its page: what is kept on this computer, brought up to date whenever there is a network, and what is done with it. */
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

/** The day on which a moment of this computer's clock lies by the platform's. */
export const dayHere = (moment: number): string => dayOf(new Date(moment + (syncNow().offsetMs ?? 0)))

export type Desk = ReturnType<typeof useDesk>

export function useDesk(accountId: string, officeId: string) {
  const sync = useSync()
  const today = useToday()
  /** Null: this browser keeps nothing, and works with a network only. */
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
    // The page says how many are left.
    look().catch(() => {})
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- whenever this or another tab has written something down
  }, [store, numbers, officeId, sync.reached, sync.waiting, today])

  const send = <O extends Operation>(operation: O, input: Input<O>) => (store ? act(operation, input) : call(operation, input))

  async function keep(caseId: string, slip: Slip | undefined): Promise<void> {
    setSlips(store ? await keepSlip(store, officeId, caseId, slip) : slip === undefined ? [] : [slip])
  }

  /** What the platform said of a case has been read. */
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
    /** @param before the opening that was refused, and why */
    async number(application: Application, before?: { opening: Opening; why: Pick<Problem, 'fields'> }): Promise<Opening> {
      const is = (path: string) => before?.why.fields.some((field) => field.path === path) === true
      if (is('body.number')) await numbers?.forget()
      const body = before && {
        ...before.opening.body,
        ...(is('body.number') && { number: undefined }),
        // Filled in anew under another version, it is received anew.
        ...(before.opening.body.version !== application.version && { deviceAt: undefined }),
      }
      return openingOf(numbers, officeId, application, before && body && { ...before.opening, body })
    },
    /** @throws Problem when it is refused at once */
    async open(opening: Opening, offered: Offered): Promise<void> {
      await send(openCase, opening)
      const { caseId } = opening.params
      // A step that followed a refused opening was refused with it.
      for (const { act: step } of syncNow().told)
        if (step.operation === takeStep.id && step.params['caseId'] === caseId) await readTold(step.id)
      await keep(caseId, slipOf(opening, offered))
    },
    /** Ends a case on the spot. @throws Problem when it is refused at once */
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
