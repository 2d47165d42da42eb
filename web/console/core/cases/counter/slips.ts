/** The receipts that this computer gave, to print them again and to see what became of each. Of the person they hold the name alone. */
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
  /** Absent where this computer had none left. */
  number?: string | undefined
  secret: string
  /** By this computer's clock. */
  at: string
  name: string
  areaCode: string
  /** What the paper also says: originals that were left, papers that were promised. */
  lines: [question: string, answer: string][]
  /** It was ended on the spot. */
  ended?: true
}

/** A week of a busy counter. */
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

/** @param slip undefined: that case was given up @returns all, the newest first */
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
  /** What the platform said of its acts, and the clerk has not put away. */
  told: Told[]
  /** The opening as it was typed, if that was refused. */
  refused: Told | undefined
}

export const openingIn = ({ params, body }: Waiting): Opening => ({ params, body }) as Opening

/** Every receipt with how it stands, also of an act that has none yet; what somebody has to look at first. */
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
