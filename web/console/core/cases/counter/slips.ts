/**
 * Receipts issued on this computer, stored for reprinting and for tracking their status. Of the applicant's identity they contain only the
 * name.
 */
import { openCase } from '#contract/core/cases'
import { peopleIn } from '#procedures'
import { answersInWords } from '../../../../shared/core/cases/said.ts'
import type { Told, Waiting } from '../../../../shared/offline/exchange.ts'
import type { Sync } from '../../../../shared/offline/syncState.ts'
import type { Offered } from './kit.ts'
import type { Drawer } from './numbers.ts'
import type { Opening } from './taking.ts'

export interface Slip extends Pick<Offered, 'code' | 'words' | 'promised'> {
  caseId: string
  /** Undefined if this computer had no case numbers left. */
  number?: string | undefined
  secret: string
  /** By this computer's clock. */
  at: string
  name: string
  areaCode: string
  /** Extra lines on the receipt: originals left at the counter, and documents to be submitted later. */
  lines: [question: string, answer: string][]
  /** Set if the case was completed at the counter. */
  ended?: true
}

/** Enough for a week at a busy counter. */
const mostKept = 300

export function slipOf({ params, body }: Opening, offered: Offered | undefined): Slip {
  const { procedure: code, number, secret = '', deviceAt: at = '', areaCode = '', answers } = body
  const { words = { zh: code, en: code }, promised = null, form = {} } = offered ?? {}
  const onPaper = Object.fromEntries(Object.entries(form).filter(([key, { atCounter }]) => atCounter === true || key === 'lacking'))
  const lines = answersInWords(onPaper, answers, ({ zh }) => zh)
  return { caseId: params.caseId, code, words, promised, number, secret, at, areaCode, name: peopleIn(answers)[0]?.[1].name ?? '', lines }
}

export const readSlips = async (drawer: Drawer, officeId: string): Promise<Slip[]> =>
  JSON.parse((await drawer.word(`slips ${officeId}`)) ?? '[]') as Slip[]

/**
 * @param slip undefined deletes the slip of an abandoned case
 * @returns all slips, newest first
 */
export async function keepSlip(drawer: Drawer, officeId: string, caseId: string, slip: Slip | undefined): Promise<Slip[]> {
  return navigator.locks.request('yigongli.slips', async () => {
    const others = (await readSlips(drawer, officeId)).filter((one) => one.caseId !== caseId)
    const all = [...(slip === undefined ? [] : [slip]), ...others].slice(0, mostKept)
    await drawer.keepWord(`slips ${officeId}`, JSON.stringify(all))
    return all
  })
}

export interface Taken extends Slip {
  stands: 'waiting' | 'refused' | 'merged' | 'arrived'
  /** The server's results for this case's commands that the clerk has not dismissed. */
  told: Told[]
  /** The command that opened the case, if the server rejected it. */
  refused: Told | undefined
}

export const openingIn = ({ params, body }: Waiting): Opening => ({ params, body }) as Opening

/** Returns every slip with its sync status, rejected ones first. Includes queued applications that have no slip yet. */
export function takenOf(slips: readonly Slip[], { waiting, told }: Sync, officeId: string, offered: readonly Offered[]): Taken[] {
  const unslipped = [...waiting, ...told.map(({ act }) => act)]
    .filter(({ operation, params }) => operation === openCase.id && params['organisationId'] === officeId)
    .map(openingIn)
    .filter(({ params }) => !slips.some(({ caseId }) => caseId === params.caseId))
    .map((opening) =>
      slipOf(
        opening,
        offered.find(({ code }) => code === opening.body.procedure),
      ),
    )
  const all = [...unslipped, ...slips].map((slip): Taken => {
    const own = told.filter(({ act }) => act.params['caseId'] === slip.caseId)
    const refusals = own.filter(({ receipt }) => receipt.outcome === 'REFUSED')
    const waits = waiting.some(({ params }) => params['caseId'] === slip.caseId)
    const stands = refusals.length > 0 ? 'refused' : waits ? 'waiting' : own.length > 0 ? 'merged' : 'arrived'
    return { ...slip, stands, told: own, refused: refusals.find(({ act }) => act.operation === openCase.id) }
  })
  return all.toSorted((a, b) => Number(b.stands === 'refused') - Number(a.stands === 'refused') || b.at.localeCompare(a.at))
}
