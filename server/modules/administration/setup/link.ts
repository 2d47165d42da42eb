/** The one-time link that opens the wizard on an empty installation. Only a hash of its token is stored. */
import { hash, randomBytes } from 'node:crypto'
import { type Context, DomainError, sql } from '#platform'

export const linkValidHours = 24

const hashOfToken = (token: string): Buffer => hash('sha256', token, 'buffer')

/** Creates a token and invalidates the previous one. @returns the token, or undefined when a top organisation exists already */
export async function createSetupToken(ctx: Context): Promise<string | undefined> {
  const token = randomBytes(24).toString('base64url')
  const stored = await ctx.find(sql`
    update setup.installation set link_hash = ${hashOfToken(token)}, in_progress = true,
      link_until = platform.now() + make_interval(hours => ${linkValidHours})
    where not exists (select from organisations.organisation) returning singleton`)
  return stored === undefined ? undefined : token
}

const matches = (token: string) =>
  sql<boolean>`link_hash = ${hashOfToken(token)} and link_until > platform.now() and not exists (select from organisations.organisation)`

const invalidLink = (): DomainError =>
  new DomainError('SETUP_LINK_INVALID', {
    status: 404,
    sentence: {
      zh: '初始化链接无效、已过期或已使用。已完成初始化的请直接登录；否则请在服务器上重新运行 npm run setup，获取新链接。',
      en: 'This set-up link is wrong, expired or used. If the set-up is done, sign in; otherwise run npm run setup on the server again for a new link.',
    },
  })

/** Checks that the set-up token is valid. @throws DomainError SETUP_LINK_INVALID */
export async function assertSetupToken(ctx: Context, token: string): Promise<void> {
  if ((await ctx.find(sql`select from setup.installation where ${matches(token)}`)) === undefined) throw invalidLink()
}

/** Consumes the token; of two concurrent calls only one succeeds. @throws DomainError SETUP_LINK_INVALID */
export async function spendSetupToken(ctx: Context, token: string): Promise<void> {
  const spent = await ctx.find(sql`
    update setup.installation set link_hash = null, link_until = null where ${matches(token)} returning singleton`)
  if (spent === undefined) throw invalidLink()
}
