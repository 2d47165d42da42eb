/**
 * Casts the user's anonymous ballot. The server keeps no backup of the ballot box, so the device stores the ballot, encrypted, until the
 * count, and resubmits it if the box is lost.
 */
import type { z } from 'zod'
import { type BallotRows, boxOfAppraisal, getBox, putBallot, putMyToken } from '#contract/party-life/ballots'
import { call, callAnonymously, Problem } from '../../../shared/client.ts'
import { translate } from '../../../shared/i18n.ts'
import { isRetryableProblem } from '../../../shared/offline/transport.ts'
import { EncryptedStore } from '../../../shared/offline/encryptedStore.ts'
import type { TokenRequest, Token } from './secrecy.ts'
import './translations.ts'

interface StoredBallot {
  organisationId: string
  year: string
  rows: z.input<typeof BallotRows>
  /** The number of people on the roster. */
  people: number
  asking: TokenRequest
  /** Undefined until the server has issued it. */
  token?: Token
  /** The ballot box that accepts the token. */
  boxId: string
  handedIn?: true
}

/** A device stores at most one review ballot and one appraisal ballot for an account. */
const storageKeys = ['ballot', 'appraisal'] as const
type StorageKey = (typeof storageKeys)[number]
const storageKeyOf = (year: string): StorageKey => (year.endsWith(boxOfAppraisal('')) ? 'appraisal' : 'ballot')
/** Fallback for browsers without persistent storage, by account. Such a ballot cannot be resubmitted after a reload. */
const inMemoryBallots = new Map<string, StoredBallot | null>()

async function saveBallot(accountId: string, storageKey: StorageKey, ballot: StoredBallot | null): Promise<void> {
  inMemoryBallots.set(`${accountId} ${storageKey}`, ballot)
  await EncryptedStore.with(accountId, (store) => store.keepWord(storageKey, JSON.stringify(ballot))).catch(() => {})
}

async function loadBallot(accountId: string, storageKey: StorageKey): Promise<StoredBallot | null> {
  const stored = await EncryptedStore.with(accountId, (store) => store.word(storageKey)).catch(() => undefined)
  return stored === undefined ? (inMemoryBallots.get(`${accountId} ${storageKey}`) ?? null) : (JSON.parse(stored) as StoredBallot | null)
}

type CastBallotInput = Pick<StoredBallot, 'organisationId' | 'year' | 'rows' | 'people'> & { accountId: string }

/**
 * Stores and submits the ballot. After a temporary failure, `submitStoredBallots` retries it later.
 * @throws Problem
 */
export async function castBallot({ accountId, organisationId, year, rows, people }: CastBallotInput): Promise<void> {
  const storageKey = storageKeyOf(year)
  const { boxId, publicKey } = await callAnonymously(getBox, { params: { organisationId, year } })
  const { rekeyTokenRequest: askAgain, createTokenRequest: askForToken } = await import('./secrecy.ts')
  const review = { organisationId, year }
  const before = await loadBallot(accountId, storageKey)
  const previousRequest = before?.organisationId === organisationId && before.year === year ? before.asking : undefined
  const asking = previousRequest === undefined ? askForToken(review, publicKey) : askAgain(review, previousRequest, publicKey)
  await saveBallot(accountId, storageKey, { ...review, rows, people, asking, boxId })
  await submitStoredBallot(accountId, storageKey)
}

/**
 * Submits stored ballots that are not in the current ballot box. Keeps them after a temporary failure, and deletes them after the count or
 * a permanent error.
 * @throws Problem
 */
export async function submitStoredBallots(accountId: string): Promise<void> {
  await Promise.all(storageKeys.map((storageKey) => submitStoredBallot(accountId, storageKey)))
}

async function submitStoredBallot(accountId: string, storageKey: StorageKey): Promise<void> {
  let ballot = await loadBallot(accountId, storageKey)
  if (ballot === null) return
  const { organisationId, year, rows, people } = ballot
  const params = { organisationId, year }
  try {
    const box = await callAnonymously(getBox, { params })
    if (box.boxId !== ballot.boxId) {
      const { rekeyTokenRequest: askAgain } = await import('./secrecy.ts')
      const { token: _old, handedIn: _before, ...rest } = ballot
      ballot = { ...rest, boxId: box.boxId, asking: askAgain(params, ballot.asking, box.publicKey) }
      await saveBallot(accountId, storageKey, ballot)
    }
    if (ballot.handedIn === true) return
    const token = ballot.token ?? (await fetchToken(accountId, storageKey, ballot))
    const { encryptBallot: sealBallot } = await import('./secrecy.ts')
    await callAnonymously(putBallot, { params, body: { token, sealed: await sealBallot(rows, people, box.sealTo) } })
    await saveBallot(accountId, storageKey, { ...ballot, token, handedIn: true })
  } catch (error) {
    if (error instanceof Problem && isRetryableProblem(error)) return
    await saveBallot(accountId, storageKey, null)
    throw error
  }
}

async function fetchToken(accountId: string, storageKey: StorageKey, ballot: StoredBallot): Promise<Token> {
  const { finalizeToken: tokenOf } = await import('./secrecy.ts')
  const [year, body] = [ballot.year.slice(0, 4), { blinded: ballot.asking.blinded }]
  const response =
    storageKey === 'ballot'
      ? await call(putMyToken, { params: { year }, body })
      : await call((await import('#contract/appraisal/appraisals')).putMyAppraisalToken, {
          params: { organisationId: ballot.organisationId, year },
          body,
        })
  const token = tokenOf(ballot, ballot.asking, response)
  if (token === undefined) throw new Problem('TOKEN_UNLIKE_OTHERS', 0, translate('mobile.reviews.ballot.unlikeOthers'))
  await saveBallot(accountId, storageKey, { ...ballot, token })
  return token
}
