/**
 * Access rules beyond role and scope, enforced for requests and offline commands. Two-person rule: a contributor to a record cannot decide
 * on it, from any account or post. Shared records: each of the two nodes may take only its own side's steps.
 */
import { type Operation, type Side, sides } from '#contract/operation'
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { domainError, DomainError, type LocalizedText } from '../runtime/errors.ts'
import { opaqueArray } from '../db/rows.ts'

/** The people who contributed to a record, by account id or by own record (`subjectId`, `personId`). */
export interface Contributors {
  accounts?: readonly string[] | RawBuilder<unknown>
  subjects?: readonly string[] | RawBuilder<unknown>
  /** Says who may act instead; called only when the caller is rejected. */
  instead?: () => Promise<LocalizedText>
}

export interface Guards<C> {
  /** For `access.notSameAs`. It must lock what it reads, so that no contributor is added between the check and the work. */
  hands?: (ctx: Context, call: C) => Promise<Contributors>
  /** For `access.only`: is the caller one of those named? */
  named?: (ctx: Context, call: C) => Promise<boolean>
  /** For `access.side`: the sides that the acting node has in the record; empty if it is not involved. */
  sides?: (ctx: Context, call: C) => Promise<readonly Side[]>
}

/** @throws Error when the contract declares an access rule that has no guard */
export function assertGuardsProvided({ id, access }: Operation, guards: Guards<never> = {}): void {
  const prefix = `${id} declares the access rule`
  if ('notSameAs' in access && guards.hands === undefined) throw new Error(`${prefix} notSameAs: pass the guard "hands" to handleGuarded`)
  if ('only' in access && guards.named === undefined) throw new Error(`${prefix} only: pass the guard "named" to handleGuarded`)
  if ('side' in access && guards.sides === undefined) throw new Error(`${prefix} side: pass the guard "sides" to handleGuarded`)
}

/** @throws DomainError NOT_ALLOWED, NOT_FOUND, NOT_YOURS for the other side, SAME_PERSON */
export async function enforceGuards<C>(
  ctx: Context,
  { access }: Operation,
  { hands, named, sides: sidesOf }: Guards<C>,
  call: C,
): Promise<void> {
  const only = 'only' in access ? access.only?.[ctx.post.role] : undefined
  if (only !== undefined && (await named?.(ctx, call)) !== true) {
    throw domainError('NOT_ALLOWED', `该事项须由${only.zh}办理。`, `This must be handled by ${only.en}.`)
  }
  if ('side' in access && sidesOf !== undefined) assertSide(access.side ?? 'EITHER', await sidesOf(ctx, call))
  if ('notSameAs' in access && access.notSameAs !== undefined && hands !== undefined) {
    await assertNotContributor(ctx, access.notSameAs, await hands(ctx, call))
  }
}

function assertSide(requiredSide: Side | 'EITHER', callerSides: readonly Side[]): void {
  if (callerSides.length === 0) throw new DomainError('NOT_FOUND')
  if (requiredSide === 'EITHER' || callerSides.includes(requiredSide)) return
  const { zh, en } = sides[requiredSide]
  throw new DomainError('NOT_YOURS', {
    status: 403,
    sentence: { zh: `该事项须由${zh}办理，请与其联系。`, en: `This must be handled by ${en}. Please contact them.` },
  })
}

/**
 * SQL: does account `a` belong to a contributor? Two accounts with the same record are one person. So are two with the same name if only
 * one has a record, since a post may be granted to a phone number that is not on file. Accounts that never held a post choose their own
 * names, so those names are ignored.
 */
export function isContributorSql(contributors: Contributors): RawBuilder<boolean> {
  const [accounts, subjects] = [contributors.accounts, contributors.subjects].map((ids = []) =>
    Array.isArray(ids) ? opaqueArray(ids, 'uuid') : sql`${ids}::uuid[]`,
  )
  return sql<boolean>`
  (a.id = any(${accounts}) or a.subject_id = any(${subjects}) or a.person_id = any(${subjects})
    or exists (select from platform.account same where (same.id = any(${accounts}) or same.subject_id = any(${subjects}))
      and (same.subject_id = a.subject_id or same.person_id = a.person_id or (same.name = a.name and (same.subject_id is null) <> (a.subject_id is null)
        and exists (select from platform.post held where held.account_id = case when same.subject_id is null then same.id else a.id end))))) is true`
}

async function assertNotContributor(ctx: Context, contributorLabel: LocalizedText, contributors: Contributors): Promise<void> {
  const { own } = await ctx.get(sql<{ own: boolean }>`
    select exists (select from platform.account a where a.id = ${ctx.account.id} and ${isContributorSql(contributors)}) as own`)
  if (!own) return
  const instead = await contributors.instead?.()
  throw domainError(
    'SAME_PERSON',
    `${contributorLabel.zh}不能办理此环节，须由其他人员办理。${instead?.zh ?? ''}`,
    `${contributorLabel.en} cannot take this step; another person does. ${instead?.en ?? ''}`.trim(),
  )
}
