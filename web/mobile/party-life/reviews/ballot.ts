/**
 * Casts the user's anonymous ballot. The server keeps no backup of the ballot box, so the device stores the ballot, encrypted, until the
 * count, and resubmits it if the box is lost.
 */
import type { z } from 'zod'
import { type BallotRows, boxOfAppraisal, getBox, putBallot, putMyToken } from '#contract/party-life/ballots'
import { call, callAnonymously, Problem } from '../../../shared/client.ts'
import { translate } from '../../../shared/i18n.ts'
import { passes } from '../../../shared/offline/transport.ts'
import { SealedStore } from '../../../shared/offline/encryptedStore.ts'
import type { Asking, Token } from './secrecy.ts'

interface Kept {
  organisationId: string
  year: string
  rows: z.input<typeof BallotRows>
  /** The number of people on the roster. */
  people: number
  asking: Asking
  /** Undefined until the server has issued it. */
  token?: Token
  /** The ballot box that accepts the token. */
  boxId: string
  handedIn?: true
}

/** A device stores at most one review ballot and one appraisal ballot for an account. */
const names = ['ballot', 'appraisal'] as const
type Name = (typeof names)[number]
const nameOf = (year: string): Name => (year.endsWith(boxOfAppraisal('')) ? 'appraisal' : 'ballot')
/** Fallback for browsers without persistent storage, by account. Such a ballot cannot be resubmitted after a reload. */
const here = new Map<string, Kept | null>()

async function keep(accountId: string, name: Name, ballot: Kept | null): Promise<void> {
  here.set(`${accountId} ${name}`, ballot)
  await SealedStore.with(accountId, (store) => store.keepWord(name, JSON.stringify(ballot))).catch(() => {})
}

async function keptBallot(accountId: string, name: Name): Promise<Kept | null> {
  const kept = await SealedStore.with(accountId, (store) => store.word(name)).catch(() => undefined)
  return kept === undefined ? (here.get(`${accountId} ${name}`) ?? null) : (JSON.parse(kept) as Kept | null)
}

type Cast = Pick<Kept, 'organisationId' | 'year' | 'rows' | 'people'> & { accountId: string }

/**
 * Stores and submits the ballot. After a temporary failure, `handIn` retries it later.
 * @throws Problem
 */
export async function castBallot({ accountId, organisationId, year, rows, people }: Cast): Promise<void> {
  const name = nameOf(year)
  const { boxId, publicKey } = await callAnonymously(getBox, { params: { organisationId, year } })
  const { askAgain, askForToken } = await import('./secrecy.ts')
  const review = { organisationId, year }
  const before = await keptBallot(accountId, name)
  const asked = before?.organisationId === organisationId && before.year === year ? before.asking : undefined
  const asking = asked === undefined ? askForToken(review, publicKey) : askAgain(review, asked, publicKey)
  await keep(accountId, name, { ...review, rows, people, asking, boxId })
  await handInOne(accountId, name)
}

/**
 * Submits stored ballots that are not in the current ballot box. Keeps them after a temporary failure, and deletes them after the count or
 * a permanent error.
 * @throws Problem
 */
export async function handIn(accountId: string): Promise<void> {
  await Promise.all(names.map((name) => handInOne(accountId, name)))
}

async function handInOne(accountId: string, name: Name): Promise<void> {
  let ballot = await keptBallot(accountId, name)
  if (ballot === null) return
  const { organisationId, year, rows, people } = ballot
  const params = { organisationId, year }
  try {
    const box = await callAnonymously(getBox, { params })
    if (box.boxId !== ballot.boxId) {
      const { askAgain } = await import('./secrecy.ts')
      const { token: _old, handedIn: _before, ...rest } = ballot
      ballot = { ...rest, boxId: box.boxId, asking: askAgain(params, ballot.asking, box.publicKey) }
      await keep(accountId, name, ballot)
    }
    if (ballot.handedIn === true) return
    const token = ballot.token ?? (await takeToken(accountId, name, ballot))
    const { sealBallot } = await import('./secrecy.ts')
    await callAnonymously(putBallot, { params, body: { token, sealed: await sealBallot(rows, people, box.sealTo) } })
    await keep(accountId, name, { ...ballot, token, handedIn: true })
  } catch (error) {
    if (error instanceof Problem && passes(error)) return
    await keep(accountId, name, null)
    throw error
  }
}

async function takeToken(accountId: string, name: Name, ballot: Kept): Promise<Token> {
  const { tokenOf } = await import('./secrecy.ts')
  const [year, body] = [ballot.year.slice(0, 4), { blinded: ballot.asking.blinded }]
  const given =
    name === 'ballot'
      ? await call(putMyToken, { params: { year }, body })
      : await call((await import('#contract/appraisal/appraisals')).putMyAppraisalToken, {
          params: { organisationId: ballot.organisationId, year },
          body,
        })
  const token = tokenOf(ballot, ballot.asking, given)
  if (token === undefined) throw new Problem('TOKEN_UNLIKE_OTHERS', 0, translate('mobile.reviews.ballot.unlikeOthers'))
  await keep(accountId, name, { ...ballot, token })
  return token
}
