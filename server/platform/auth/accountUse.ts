/** Whether an account is in use, and when it last was. The purge deletes sessions, and keeps their latest dates on the account. */
import { holds, isOffice, type Role, roleNames } from '#contract/roles'
import { type RawBuilder, sql } from '../db/database.ts'

/** The roles that approve the granting of posts. */
export const approverRoles: Role[] = roleNames.filter((role) => holds(role, 'agree:post'))

const personalRoles = sql.join(roleNames.filter((role) => !isOffice(role)).map((role) => sql.lit(role)))

/**
 * SQL: may account `a` be signed in? Disuse suspends only its staff posts; closure and an administrator's suspension stop all use.
 * @param role the role in which it would act; default: as a private person
 */
export const isAccountEnabledSql = (role?: RawBuilder<unknown>): RawBuilder<boolean> => sql<boolean>`(a.closed_at is null
  and (a.suspended_at is null or (a.suspension_cause = 'DISUSE' ${role === undefined ? sql`` : sql`and ${role} in (${personalRoles})`})))`

/** SQL: can work or a message be sent to account `a`? A dead person's account stays enabled, so that a wrong record locks no user out. */
export const isAccountInUseSql = (role?: RawBuilder<unknown>): RawBuilder<boolean> =>
  sql<boolean>`(${isAccountEnabledSql(role)} and not a.is_deceased)`

/** SQL: is post `p` valid today? The sub-selects compute the day once, instead of for each row. */
export const isCurrentPostSql = sql`p.from_day <= (select platform.today()) and (p.until_day is null or p.until_day >= (select platform.today()))`

/** SQL: can the holder of post `p` act in it today? Use it to route work and to count staff. A suspended holder still has a current post. */
export const isUsablePostSql = sql<boolean>`${isCurrentPostSql}
  and (select ${isAccountInUseSql(sql`p.role`)} from platform.account a where a.id = p.account_id)`

/** SQL: the last day (Asia/Shanghai) on which account `a` was used; null if never. */
export const lastUsedOnSql = sql<string | null>`greatest(a.purged_use_on,
  (select max(used.used_on) from platform.session used where used.account_id = a.id))`

/** SQL: the moment of the last sign-in to account `a`; null if never. */
export const lastSignInAtSql = sql<string | null>`greatest(a.purged_sign_in_at,
  (select max(used.created_at) from platform.session used where used.account_id = a.id))`
