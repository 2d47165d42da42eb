/** Turning a 党委 into a 党工委 or back, as part of a rename. */
import { type Context, sql } from '#platform'
import { openElectionHook, type OpenWork } from './hooks.ts'
import { findParentKindProblem, type Kind, kindRules } from './kinds.ts'
import { compactMessages } from './plan.ts'
import type { StoredOrganisation } from './rows.ts'

/** Returns the effects and blockers of giving an organisation this kind; none if it has that kind. */
export async function checkKindChange(ctx: Context, organisation: StoredOrganisation, kind: Kind): Promise<OpenWork> {
  if (kind === organisation.kind) return { effects: [], blockers: [] }
  const { id, parentId, shortName } = organisation
  const relatives = await ctx.query(sql<{ kind: Kind; isParent: boolean }>`
    select distinct kind, parent_id is distinct from ${id} as is_parent from organisations.organisation
    where (id = ${parentId} or parent_id = ${id}) and dissolved_on is null`)
  const effect = kindRules[kind].elects
    ? { zh: '改设为基层党委，此后按期换届选举。', en: 'It becomes a primary-level committee, which is elected for a term.' }
    : {
        zh: '改设为党工委，不再换届选举；现任班子和岗位保留，此后由上级任命。下级党组织照常换届。',
        en: 'It becomes a work committee and holds no elections. Its leaders stay until the superior appoints others. Its subordinates still elect.',
      }
  const blockers = compactMessages(
    !['GRASSROOTS_COMMITTEE', 'WORK_COMMITTEE'].includes(organisation.kind) && {
      zh: '只有基层党委和党工委可以相互改设，请核对所选党组织。',
      en: 'Only a primary-level committee or a work committee can change its kind. Check the organisation.',
    },
    ...relatives.map((other) => (other.isParent ? findParentKindProblem(kind, other.kind) : findParentKindProblem(other.kind, kind))),
    (await ctx.hooks.find(openElectionHook)?.(ctx, id)) && {
      zh: `${shortName}正在换届，请先办结或撤回。`,
      en: `${shortName} is holding an election. Finish or withdraw it first.`,
    },
  )
  return { effects: [effect], blockers }
}
