/** Works out which posts are missing for a set of steps, some of which must be taken by different people. */
import { editorialRoles, holds, isAgency, type Permission, permissionsOf, type Role, roles, rolesWith } from '#contract/roles'
import { agenciesAbove, findPlaces, type Office, receiverOf } from '#modules/directory/agencies'
import { superiorsOf } from '#modules/directory/organisations'
import { type Context, isContributorSql, type LocalizedText, type Node, opaqueArray, sql, isUsablePostSql } from '#platform'
import { branchKinds } from '#rules/branches'

/** Who may take one step. */
export interface RequiredStep {
  name: string
  /** The responsible organisation or agency. */
  place: Pick<Office, 'id' | 'path'>
  permission: Permission
  /** Accounts, members and persons who may not take it. */
  barredIds: readonly string[]
  /** Names of the steps that the same person may not take. */
  separateFrom?: readonly string[]
  /** Other places whose staff may take it. */
  alternatives?: readonly { id: string; permission: Permission }[]
  /** The step passes to a superior if the place has no eligible person. */
  escalates?: boolean
  /** The step passes to a stand-in if the agency has no staff. */
  hasStandIn?: boolean
}

export interface Shortage {
  place: Node
  role: Role
  /** The number of people to appoint. */
  missing: number
}

/** More than any workflow needs, so a longer list of candidates would not change the result. */
const maxCandidates = 8

/** Returns one account for each eligible person at these places. */
async function listEligible(ctx: Context, ids: readonly string[], permission: Permission, barredIds: readonly string[]): Promise<string[]> {
  const rows = await ctx.query(sql<{ id: string }>`
    select min(a.id::text) as id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = any(${opaqueArray(ids, 'uuid')}) and p.role = any(${opaqueArray(rolesWith(permission), 'text')}) and ${isUsablePostSql}
      and not ${isContributorSql({ accounts: barredIds, subjects: barredIds })}
    group by coalesce(a.subject_id, a.person_id, a.id) limit ${maxCandidates}`)
  return rows.map(({ id }) => id)
}

/** Lists a step's candidates. It looks beyond the responsible place only while it has fewer than `wanted`. */
async function listCandidates(ctx: Context, step: RequiredStep, wanted: number): Promise<string[]> {
  const { place, permission, barredIds, alternatives = [] } = step
  const found = await listEligible(ctx, [place.id], permission, barredIds)
  const hasOwnCandidate = found.length > 0
  const addFrom = async (ids: string[], needed = permission) =>
    found.push(...(await listEligible(ctx, ids, needed, [...barredIds, ...found])))
  for (const other of alternatives) if (found.length < wanted) await addFrom([other.id], other.permission)
  if (found.length >= wanted) return found
  const isUnstaffed = async () =>
    !hasOwnCandidate && (barredIds.length === 0 || (await listEligible(ctx, [place.id], permission, [])).length === 0)
  if (step.hasStandIn === true && (await isUnstaffed())) {
    for (let round = 0; round < wanted && found.length < wanted; round++) {
      const ids = [...barredIds, ...found]
      const standIn = await ctx.find(receiverOf(sql`${place.id}::uuid`, sql`${permission}::text`, { accounts: ids, subjects: ids }))
      if (standIn === undefined) break
      await addFrom([standIn.id])
    }
  }
  if (step.escalates === true && found.length < wanted) {
    const superiors = (await agenciesAbove(ctx, place.path)) ?? [...(await superiorsOf(ctx, [place.path])).values()]
    await addFrom(superiors.map(({ id }) => id))
  }
  return found
}

const areSeparate = (a: RequiredStep, b: RequiredStep): boolean =>
  a !== b && (a.separateFrom?.includes(b.name) === true || b.separateFrom?.includes(a.name) === true)

type Slot = RequiredStep & { candidates: readonly string[] }

/** Checks by backtracking whether every slot can get one of its candidates. */
function canAssign(slots: readonly Slot[], chosen: readonly string[] = []): boolean {
  const slot = slots[chosen.length]
  if (slot === undefined) return true
  const isFree = (id: string) => !slots.some((other, i) => chosen[i] === id && areSeparate(slot, other))
  return slot.candidates.some((id) => isFree(id) && canAssign(slots, [...chosen, id]))
}

/** Roles that exist only at some kinds of place. */
const levelRoles = {
  agency: ['CASE_OFFICER', 'AGENCY_HEAD'],
  branch: ['RECORDER', 'BRANCH_SECRETARY'],
  committee: ['COMMITTEE_ADMIN'],
  local: ['ORG_DEPARTMENT'],
} as const satisfies Record<string, readonly Role[]>

function levelOf(place: Node): keyof typeof levelRoles {
  if (isAgency(place)) return 'agency'
  if ([...branchKinds, 'GENERAL_BRANCH', 'GROUP'].includes(place.kind)) return 'branch'
  return place.kind === 'LOCAL_COMMITTEE' ? 'local' : 'committee'
}

/** Chooses the narrowest post with the permission: at this place, or at the nearest superior where such a post exists. */
async function suggestPost(ctx: Context, placeId: string, step: RequiredStep): Promise<Omit<Shortage, 'missing'> | undefined> {
  const { permission, escalates = false } = step
  const [place] = await findPlaces(ctx, [placeId])
  if (place === undefined) return undefined
  const able = rolesWith(permission).toSorted((a, b) => permissionsOf(a, true).length - permissionsOf(b, true).length)
  const level = levelOf(place)
  const narrow = level === 'committee' || level === 'local' ? able.find((role) => editorialRoles.includes(role)) : undefined
  const usual = narrow ?? levelRoles[level].find((role) => able.includes(role))
  const isForSuperior = usual === undefined && level !== 'local' && able.some((one) => holds(one, permission))
  // Content reviews pass up to the local committee, whose reviewers serve all its organisations.
  const isReviewedAbove = escalates && permission.endsWith(':content') && (level === 'branch' || level === 'committee')
  if (place.parentId !== null && (place.ended || isForSuperior || isReviewedAbove)) return suggestPost(ctx, place.parentId, step)
  const role = usual ?? able.find((one) => one === 'COMMITTEE_ADMIN') ?? able[0]
  return role && { place, role }
}

/**
 * Lists the posts to fill so that all steps can be taken. With enough staff, this is one indexed query for each step.
 * @param steps in the order of the workflow
 */
export async function listShortages(ctx: Context, steps: readonly RequiredStep[]): Promise<Shortage[]> {
  const scarce = await Promise.all(
    steps.map(async (step): Promise<Slot[]> => {
      const wanted = steps.filter((other) => areSeparate(step, other)).length + 1
      const candidates = await listCandidates(ctx, step, wanted)
      return candidates.length >= wanted ? [] : [{ ...step, candidates }]
    }),
  )
  const filled: Slot[] = []
  const vacancies = new Map<string, Omit<Shortage, 'missing'> & { stepsByPerson: Slot[][] }>()
  // Later steps come first, so that the present staff keep the senior steps and the junior posts are asked for.
  for (const slot of scarce.flat().toReversed()) {
    if (canAssign([slot, ...filled])) {
      filled.push(slot)
      continue
    }
    const post = await suggestPost(ctx, slot.place.id, slot)
    if (post === undefined) continue
    const key = `${post.place.id} ${post.role}`
    const vacancy = vacancies.get(key) ?? { ...post, stepsByPerson: [] as Slot[][] }
    const compatible = vacancy.stepsByPerson.find((taken) => !taken.some((other) => areSeparate(slot, other)))
    if (compatible === undefined) vacancy.stepsByPerson.push([slot])
    else compatible.push(slot)
    vacancies.set(key, vacancy)
  }
  return [...vacancies.values()].toReversed().map(({ place, role, stepsByPerson }) => ({ place, role, missing: stepsByPerson.length }))
}

/** Formats a shortage as a phrase, such as 长沙县委缺少2名内容审核员. */
export const formatShortage = ({ place, role, missing }: Shortage): LocalizedText => ({
  zh: `${place.name}缺少${missing}名${roles[role].zh}`,
  en: `${place.name} needs ${missing} more in the role “${roles[role].en}”`,
})

/** Builds the notice for the submitter, or undefined if no post is missing. */
export function formatStaffingNotice(shortages: readonly Shortage[]): LocalizedText | undefined {
  if (shortages.length === 0) return undefined
  const phrases = shortages.map(formatShortage)
  return {
    zh: `${phrases.map(({ zh }) => zh).join('，')}，相关环节暂无人办理。管理员授予岗位后即可继续，无需重新提交。`,
    en: `${phrases.map(({ en }) => en).join('; ')}. The work continues once an administrator grants the role. There is no need to submit again.`,
  }
}
