/**
 * Tracking tokens and the encrypted identity of their reporters. The server decrypts it to send SMS; staff see it only with two-person
 * approval.
 */
import { hash } from 'node:crypto'
import { type Context, insert, type Services, sql } from '#platform'

export type Keys = Pick<Services, 'secrets'>

export interface Reporter {
  name: string
  phone: string
}

export interface Token {
  county: string
  id: string
  caseId: string
  part: 'REPORTED' | 'JOINED' | 'INHERITED'
  /** The holder's own report, if the centre merged it into this one. */
  ownCaseId?: string | null
  /** Whether the token once tracked a complaint. The complaint's text is not copied to later cases. */
  wasComplaint?: boolean
}

export interface NewToken {
  id: string
  secret: string
  reporter?: Reporter | undefined
}

export const hashOfSecret = (secret: string): Buffer => hash('sha256', secret, 'buffer')

/**
 * Derives the secret for the SMS link. It grants the same access as the phone's secret, but contains no text that the sender could choose.
 */
export const linkSecret = (secret: string): string => hash('sha256', `link ${secret}`, 'base64url').slice(0, 22)

/** Returns the hash that is stored for a token's secret. */
export const storedSecretHash = (secret: string): Buffer => hashOfSecret(linkSecret(secret))

/** Runs `work` anonymously with access to only this record. */
export const withRecordAccess = <T>(ctx: Context, record: string, work: (recordCtx: Context) => Promise<T>): Promise<T> =>
  ctx.as({ account: null, post: null, purpose: null, language: ctx.caller.language, record }, work)

export const findToken = (ctx: Context, id: string, secret: string): Promise<Token | undefined> =>
  ctx.find(sql<Token>`
    select county, id, case_id, part, own_case_id from reports.token where id = ${id} and secret_hash in (${storedSecretHash(secret)}, ${hashOfSecret(secret)}) and case_id is not null`)

export async function addToken(ctx: Context, { secrets }: Keys, { id, secret, reporter }: NewToken, of: Omit<Token, 'id'>): Promise<void> {
  const { name = '', phone = '' } = reporter ?? {}
  await ctx.query(insert('reports.token', { ...of, id, secretHash: storedSecretHash(secret), isTold: phone !== '', madeAt: ctx.now }))
  // Pad the plaintext, so that the ciphertext's length reveals nothing.
  const sealed = secrets.seal(JSON.stringify({ name, phone }).padEnd(100))
  if (name !== '' || phone !== '') await ctx.query(insert('reports.reporter', { county: of.county, id, sealed }))
}

export const decryptReporter = ({ secrets }: Keys, sealed: Buffer): Reporter => JSON.parse(secrets.open(sealed)) as Reporter

export interface EncryptedReporter {
  sealed: Buffer
  unsealed: { on: string; office: string; purpose: string }[]
}

export const findEncryptedReporter = (ctx: Context, { county, id }: Pick<Token, 'county' | 'id'>): Promise<EncryptedReporter | undefined> =>
  withRecordAccess(ctx, id, (recordCtx) =>
    recordCtx.find(sql<EncryptedReporter>`select sealed, unsealed from reports.reporter where county = ${county} and id = ${id}`),
  )

/** Masks the reporter's name and phone number in a text, even with spaces or punctuation inside, so that offices cannot identify them. */
export const maskReporter = (words: string, { name = '', phone = '' }: Partial<Reporter> = {}): string =>
  [name, phone]
    .map((own) => own.match(/[\p{L}\p{N}]/gu) ?? [])
    .filter(({ length }) => length > 1)
    .reduce((text, letters) => text.replaceAll(new RegExp(letters.join('[\\s·.()-]{0,3}'), 'giu'), '***'), words.trim())
