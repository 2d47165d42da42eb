/**
 * Receipts issued on this computer, stored for reprinting and for tracking their status. Of the applicant's identity they contain only the
 * name.
 */
import { openCase } from '#contract/core/cases'
import { getPersonAnswers } from '#procedures'
import { formatCaseAnswers } from '../../../../shared/core/cases/caseAnswers.ts'
import type { CommandNotice, PendingCommand } from '../../../../shared/offline/syncProtocol.ts'
import type { SyncState } from '../../../../shared/offline/syncState.ts'
import type { CounterItem } from './catalogue.ts'
import type { StringStore } from './numbers.ts'
import type { OpenCaseInput } from './commands.ts'

export interface Slip extends Pick<CounterItem, 'code' | 'words' | 'promised'> {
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
const maxSlips = 300

export function slipOf({ params, body }: OpenCaseInput, offered: CounterItem | undefined): Slip {
  const { procedure: code, number, secret = '', deviceAt: at = '', areaCode = '', answers } = body
  const { words = { zh: code, en: code }, promised = null, form = {} } = offered ?? {}
  const onPaper = Object.fromEntries(Object.entries(form).filter(([key, { atCounter }]) => atCounter === true || key === 'lacking'))
  const lines = formatCaseAnswers(onPaper, answers, ({ zh }) => zh)
  return {
    caseId: params.caseId,
    code,
    words,
    promised,
    number,
    secret,
    at,
    areaCode,
    name: getPersonAnswers(answers)[0]?.[1].name ?? '',
    lines,
  }
}

export const readSlips = async (store: StringStore, officeId: string): Promise<Slip[]> =>
  JSON.parse((await store.word(`slips ${officeId}`)) ?? '[]') as Slip[]

/**
 * @param slip undefined deletes the slip of an abandoned case
 * @returns all slips, newest first
 */
export async function saveSlip(store: StringStore, officeId: string, caseId: string, slip: Slip | undefined): Promise<Slip[]> {
  return navigator.locks.request('yigongli.slips', async () => {
    const others = (await readSlips(store, officeId)).filter((one) => one.caseId !== caseId)
    const all = [...(slip === undefined ? [] : [slip]), ...others].slice(0, maxSlips)
    await store.keepWord(`slips ${officeId}`, JSON.stringify(all))
    return all
  })
}

export interface TrackedSlip extends Slip {
  stands: 'waiting' | 'refused' | 'merged' | 'arrived'
  /** The server's results for this case's commands that the clerk has not dismissed. */
  told: CommandNotice[]
  /** The command that opened the case, if the server rejected it. */
  refused: CommandNotice | undefined
}

export const toOpenCaseInput = ({ params, body }: PendingCommand): OpenCaseInput => ({ params, body }) as OpenCaseInput

/** Returns every slip with its sync status, rejected ones first. Includes queued applications that have no slip yet. */
export function trackSlips(
  slips: readonly Slip[],
  { waiting, told }: SyncState,
  officeId: string,
  offered: readonly CounterItem[],
): TrackedSlip[] {
  const missingSlips = [...waiting, ...told.map(({ act }) => act)]
    .filter(({ operation, params }) => operation === openCase.id && params['organisationId'] === officeId)
    .map(toOpenCaseInput)
    .filter(({ params }) => !slips.some(({ caseId }) => caseId === params.caseId))
    .map((opening) =>
      slipOf(
        opening,
        offered.find(({ code }) => code === opening.body.procedure),
      ),
    )
  const all = [...missingSlips, ...slips].map((slip): TrackedSlip => {
    const results = told.filter(({ act }) => act.params['caseId'] === slip.caseId)
    const refusals = results.filter(({ receipt }) => receipt.outcome === 'REFUSED')
    const waits = waiting.some(({ params }) => params['caseId'] === slip.caseId)
    const stands = refusals.length > 0 ? 'refused' : waits ? 'waiting' : results.length > 0 ? 'merged' : 'arrived'
    return { ...slip, stands, told: results, refused: refusals.find(({ act }) => act.operation === openCase.id) }
  })
  return all.toSorted((a, b) => Number(b.stands === 'refused') - Number(a.stands === 'refused') || b.at.localeCompare(a.at))
}
