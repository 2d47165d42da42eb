/** A post stays when an agency records its holder's death, because only a security administrator can end or hand over every post. */
import { isOffice, roleNames } from '#contract/roles'
import { describeDeceasedHolder, listDeceasedIds } from '#modules/directory/persons'
import { type Context, type PersonReference, personReference, sql, validationError } from '#platform'
import { requestStaffingCheck } from '#modules/core/staffing'
import { findPlaces } from '#modules/directory/agencies'

export const postHolderReference: PersonReference = personReference(
  {
    on: 'died',
    policy: 'ask',
    isLive: sql`t.role = any(${roleNames.filter(isOffice)}::text[]) and coalesce(t.until_day >= platform.today(), true)`,
    handlerIds: sql`array(select id from organisations.organisation where parent_id is null)`,
    may: 'grant:post',
    name: sql`(select name from platform.account where id = t.account_id)`,
    task: ({ id, name }) => ({
      title: { zh: `${name}已登记去世，其岗位尚未终止`, en: `${name} is on record as deceased, and still has a role` },
      note: { zh: '请核实后终止或交接该岗位。', en: 'Check this, then end the role or hand it over.' },
      act: { zh: '去处理', en: 'Handle' },
      href: `/console/posts?post=${id}`,
    }),
  },
  {
    on: 'died',
    policy: 'end',
    // Work that waited for the holder goes to another person.
    async run(ctx, isAffected) {
      const posts = await ctx.query(
        sql<{ id: string }>`select distinct node_id as id from platform.post t where ${isAffected} and t.role <> 'MEMBER'`,
      )
      for (const node of await findPlaces(
        ctx,
        posts.map(({ id }) => id),
      ))
        await requestStaffingCheck(ctx, node)
    },
  },
)

interface Grantee {
  accountId: string
  /** The grantee's member record. They may have had no account when they died. */
  subjectId: string | null
  name: string
}

/** @throws DomainError INVALID if the grantee is on record as dead */
export async function assertLiving(ctx: Context, { accountId, subjectId, name }: Grantee): Promise<void> {
  if ((await listDeceasedIds(ctx, [accountId, subjectId ?? accountId])).size === 0) return
  const { zh, en } = describeDeceasedHolder(name)
  throw validationError('INVALID', 'body.phone', zh, en)
}
