/**
 * What a contract promises beyond a role and a place, kept here for requests and for acts that arrive later (TRUST.md): whoever had a hand in
 * something does not decide on it, from whatever account or post; and of a record that two places share, each does its own part.
 */
import { type Operation, type Side, sides } from '#contract/operation'
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { domainError, DomainError, type LocalizedText } from '../runtime/errors.ts'
import { opaqueArray } from '../db/rows.ts'

/** People who had a hand in something, by their accounts or by their own records (`subjectId`, `personId`). */
export interface Contributors {
  accounts?: readonly string[] | RawBuilder<unknown>
  subjects?: readonly string[] | RawBuilder<unknown>
  /** Who may do it instead; asked only when somebody is refused. */
  instead?: () => Promise<LocalizedText>
}

export interface Guards<C> {
  /** For `access.notSameAs`. Locks what it reads, so that nobody lends a hand between the check and the work. */
  hands?: (ctx: Context, call: C) => Promise<Contributors>
  /** For `access.only`: is the caller one of those named? */
  named?: (ctx: Context, call: C) => Promise<boolean>
  /** For `access.side`: where the place that is acted for stands; nowhere, when the record is not its own. */
  sides?: (ctx: Context, call: C) => Promise<readonly Side[]>
}

/** @throws Error when the contract promises something that nobody can check */
export function mustKeep({ id, access }: Operation, guards: Guards<never> = {}): void {
  const said = `${id} promises in its contract`
  if ('notSameAs' in access && guards.hands === undefined)
    throw new Error(`${said} another person: say who that must not be (handleGuarded)`)
  if ('only' in access && guards.named === undefined) throw new Error(`${said} it to some of a role only: say who (handleGuarded)`)
  if ('side' in access && guards.sides === undefined) throw new Error(`${said} a side: say who stands on which (handleGuarded)`)
}

/** @throws DomainError NOT_ALLOWED, NOT_FOUND, NOT_YOURS for the other side, SAME_PERSON */
export async function keep<C>(ctx: Context, { access }: Operation, { hands, named, sides: sidesOf }: Guards<C>, call: C): Promise<void> {
  const only = 'only' in access ? access.only?.[ctx.post.role] : undefined
  if (only !== undefined && (await named?.(ctx, call)) !== true) {
    throw domainError('NOT_ALLOWED', `这件事由${only.zh}办理。`, `This is up to ${only.en}.`)
  }
  if ('side' in access && sidesOf !== undefined) refuseOthers(access.side ?? 'EITHER', await sidesOf(ctx, call))
  if ('notSameAs' in access && access.notSameAs !== undefined && hands !== undefined) {
    await refuseHands(ctx, access.notSameAs, await hands(ctx, call))
  }
}

function refuseOthers(wanted: Side | 'EITHER', standing: readonly Side[]): void {
  if (standing.length === 0) throw new DomainError('NOT_FOUND')
  if (wanted === 'EITHER' || standing.includes(wanted)) return
  const { zh, en } = sides[wanted]
  throw new DomainError('NOT_YOURS', {
    status: 403,
    sentence: { zh: `这件事由${zh}办理，请与对方联系。`, en: `This is up to ${en}; ask there.` },
  })
}

/**
 * SQL: does the account `a` belong to one of them? Two accounts with the same record are one person, and so are two of the same name where only one has a
 * record: a post may have been given to a number that is not in the file. Accounts that never held a post call themselves what they like.
 */
export function isOneOf(hands: Contributors): RawBuilder<boolean> {
  const [accounts, subjects] = [hands.accounts, hands.subjects].map((ids = []) =>
    Array.isArray(ids) ? opaqueArray(ids, 'uuid') : sql`${ids}::uuid[]`,
  )
  return sql<boolean>`
  (a.id = any(${accounts}) or a.subject_id = any(${subjects}) or a.person_id = any(${subjects})
    or exists (select from platform.account same where (same.id = any(${accounts}) or same.subject_id = any(${subjects}))
      and (same.subject_id = a.subject_id or same.person_id = a.person_id or (same.name = a.name and (same.subject_id is null) <> (a.subject_id is null)
        and exists (select from platform.post held where held.account_id = case when same.subject_id is null then same.id else a.id end))))) is true`
}

async function refuseHands(ctx: Context, who: LocalizedText, hands: Contributors): Promise<void> {
  const { own } = await ctx.get(sql<{ own: boolean }>`
    select exists (select from platform.account a where a.id = ${ctx.account.id} and ${isOneOf(hands)}) as own`)
  if (!own) return
  const instead = await hands.instead?.()
  throw domainError(
    'SAME_PERSON',
    `${who.zh}不能自己办这一步，须由另一个人办理。${instead?.zh ?? ''}`,
    `${who.en} cannot take this step; another person does. ${instead?.en ?? ''}`.trim(),
  )
}
