/** Tokens, and the sealed part behind them: who reported. It is opened for messages by a job, and for people only by two together. */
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
  /** Their own report, where the centre has joined it to this one. */
  ownCaseId?: string | null
  /** It followed a complaint, whose words are in no later case. */
  wasComplaint?: boolean
}

export interface NewToken {
  id: string
  secret: string
  reporter?: Reporter | undefined
}

export const hashOfSecret = (secret: string): Buffer => hash('sha256', secret, 'buffer')

/** The secret in a text message opens the same as the phone's own, and holds nothing that a sender could have chosen. */
export const linkSecret = (secret: string): string => hash('sha256', `link ${secret}`, 'base64url').slice(0, 22)

/** What is kept of a token's secret. */
export const keptOfSecret = (secret: string): Buffer => hashOfSecret(linkSecret(secret))

/** The work sees this one record, and what it does is nobody's. */
export const seeing = <T>(ctx: Context, record: string, work: (part: Context) => Promise<T>): Promise<T> =>
  ctx.as({ account: null, post: null, purpose: null, language: ctx.caller.language, record }, work)

export const findToken = (ctx: Context, id: string, secret: string): Promise<Token | undefined> =>
  ctx.find(sql<Token>`
    select county, id, case_id, part, own_case_id from reports.token where id = ${id} and secret_hash in (${keptOfSecret(secret)}, ${hashOfSecret(secret)}) and case_id is not null`)

export async function addToken(ctx: Context, { secrets }: Keys, { id, secret, reporter }: NewToken, of: Omit<Token, 'id'>): Promise<void> {
  const { name = '', phone = '' } = reporter ?? {}
  await ctx.query(insert('reports.token', { ...of, id, secretHash: keptOfSecret(secret), isTold: phone !== '', madeAt: ctx.now }))
  // All are about as long, so that the length says nothing.
  const sealed = secrets.seal(JSON.stringify({ name, phone }).padEnd(100))
  if (name !== '' || phone !== '') await ctx.query(insert('reports.reporter', { county: of.county, id, sealed }))
}

export const openReporter = ({ secrets }: Keys, sealed: Buffer): Reporter => JSON.parse(secrets.open(sealed)) as Reporter

export interface Sealed {
  sealed: Buffer
  unsealed: { on: string; office: string; purpose: string }[]
}

export const findSealed = (ctx: Context, { county, id }: Pick<Token, 'county' | 'id'>): Promise<Sealed | undefined> =>
  seeing(ctx, id, (part) => part.find(sql<Sealed>`select sealed, unsealed from reports.reporter where county = ${county} and id = ${id}`))

/** Whoever signs their words would be known to every office: their name and telephone are taken out, however they are spaced. */
export const unsigned = (words: string, { name = '', phone = '' }: Partial<Reporter> = {}): string =>
  [name, phone]
    .map((own) => own.match(/[\p{L}\p{N}]/gu) ?? [])
    .filter(({ length }) => length > 1)
    .reduce((text, letters) => text.replaceAll(new RegExp(letters.join('[\\s·.()-]{0,3}'), 'giu'), '***'), words.trim())
