/** Checks each new post against the record of deaths. */
import { isOffice, type Role } from '#contract/roles'
import { addJob, type Context, DomainError, type LocalizedText, sql } from '#platform'

/**
 * Refuses a staff post for a dead person. An account that was opened or linked after the death gets a member's post, which has it marked.
 * @throws DomainError INVALID
 */
export async function checkNewPost(ctx: Context, accountId: string, role: Role): Promise<void> {
  const deaths = await ctx.query(sql<{ id: string; name: string }>`
    select distinct d.death_id as id, a.name from platform.account a join persons.deceased d on d.id in (a.id, a.subject_id, a.person_id)
    where a.id = ${accountId}`)
  for (const { id, name } of deaths) {
    if (isOffice(role)) throw new DomainError('INVALID', { sentence: describeDeceasedHolder(name) })
    await addJob(ctx, 'persons.applyDeath', { id })
  }
}

export const describeDeceasedHolder = (name: string): LocalizedText => ({
  zh: `${name}已登记去世，不能授予岗位。登记有误的，请先更正。`,
  en: `${name} is on record as deceased, and cannot get a role. If the record is wrong, correct it first.`,
})
