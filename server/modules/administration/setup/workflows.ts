/** Finds the workflows that the present staff could not finish, before any case is opened. */
import { listRemainingSteps, resolveOffices } from '#modules/core/cases'
import { formatShortage, listShortages, type RequiredStep, type Shortage } from '#modules/core/staffing'
import { agencyId, findPlaces } from '#modules/directory/agencies'
import { type Context, type LocalizedText, type Node, sql, isUsablePostSql } from '#platform'
import { belongsTo, isOffice, list, permissionOf } from '#procedures'
import { procedures } from '#procedures/definitions'
import { dayOf } from '#rules'
import { rolesWith } from '#contract/roles'

type Definition = (typeof procedures)[number]

/** Rectifications belong to branches. Shifts are handed over and swapped only where several people are on duty. */
const unusedAtTop = ['rectification', 'handover', 'shift-swap']

/** Leaves out the workflows of branches and communities, whose posts the checklist counts, and those that start from another record. */
function isRunAtTop(defined: Definition, top: Node): boolean {
  if (unusedAtTop.includes(defined.code) || !top.county.startsWith(defined.province ?? '')) return false
  if (belongsTo(defined) === 'place') return top.kind === 'LOCAL_COMMITTEE'
  const needsOtherUnit = Object.values(defined.sides).some((side) => isOffice(side) && ('above' in side || 'whose' in side))
  return !needsOtherUnit && defined.area !== 'membership' && defined.local !== true
}

/** Lists the unavoidable steps of a new case. A workflow that is decided above the served area has none. */
async function listSteps(ctx: Context, defined: Definition, top: Node, areaCode: string): Promise<RequiredStep[]> {
  const offices = await resolveOffices(ctx, defined, { areaCode, organisationId: top.id }, {})
  const isOfPlace = belongsTo(defined) === 'place'
  if (Object.entries(defined.sides).some(([name, side]) => isOffice(side) && 'matter' in side && !side.ifAny && !offices.has(name)))
    return []
  const remaining = listRemainingSteps(defined, defined.opens.state, {}, { on: dayOf(ctx.now), at: top.county })
  // `listShortages` gives the present staff the last steps, so the administrator counts as the author.
  return [...remaining, ...(isOfPlace ? [] : ['open'])].flatMap((name) => {
    const { by = defined.opens.by, notWhoDid = [] } = defined.steps[name] ?? {}
    const [sideName = ''] = list(by)
    const [side, place] = [defined.sides[sideName], offices.get(sideName)]
    if (!isOffice(side) || place === undefined) return []
    return [
      {
        name,
        place,
        permission: permissionOf(side),
        barredIds: [],
        separateFrom: notWhoDid,
        escalates: notWhoDid.length > 0,
        hasStandIn: isOfPlace,
      },
    ]
  })
}

type Workflow = { words: LocalizedText; steps: RequiredStep[] }

const twoPersonApproval = (place: Node): Workflow => ({
  words: { zh: '双人复核（党组织调整、地方规定、导出）', en: 'Two-person approval of organisation changes, local rules and exports' },
  steps: [
    { name: 'agree', place, permission: 'agree:change', barredIds: [], separateFrom: ['request'] },
    { name: 'request', place, permission: 'set:rule', barredIds: [] },
  ],
})

/** Work that `listSteps` misses, because its office is chosen for each case or only some cases reach it. These offices have no stand-in. */
const reservedWork = [
  { matter: 'DISCIPLINE', permission: 'take:case', words: { zh: '检举控告', en: 'Misconduct complaints' } },
  { matter: undefined, permission: 'decide:case', words: { zh: '须由本级政府决定的事项', en: 'Cases that the government decides' } },
] as const

async function listReservedWork(ctx: Context, top: Node): Promise<Workflow[]> {
  if (top.kind !== 'LOCAL_COMMITTEE') return []
  return Promise.all(
    reservedWork.map(async ({ matter, permission, words }) => {
      const places = await findPlaces(ctx, [agencyId(`${top.county}000000`, matter)])
      return { words, steps: places.map((place) => ({ name: 'handle', place, permission, barredIds: [] })) }
    }),
  )
}

const maxBranchesNamed = 10

/** Names the branches without a recorder in which no second officer can confirm the minutes. */
async function listBranchesWithoutRecorder(ctx: Context): Promise<LocalizedText[]> {
  const { count, names } = await ctx.get(sql<{ count: number; names: string[] }>`
    with staffed as (
      select p.node_id from platform.post p where p.role = any(${rolesWith('confirm:gathering')}::text[]) and ${isUsablePostSql}
      group by 1 having min(p.account_id::text collate "C") <> max(p.account_id::text collate "C") or bool_or(p.role = 'RECORDER')),
    branch as (
      select path, short_name from organisations.organisation o
      where dissolved_on is null and kind in ('BRANCH', 'JOINT_BRANCH') and not exists (select from staffed where node_id = o.id))
    select (select count(*)::int from branch) as count, array(select short_name from branch order by path limit ${maxBranchesNamed}) as names`)
  if (count === 0) return []
  const hasMore = count > names.length
  const line = {
    zh: `${names.join('、')}${hasMore ? `等${count}个党支部` : ''}缺少支部记录人：会议记录须由另一人确认，上级也无人确认时无法办结。`,
    en: `There is no recorder at ${names.join(', ')}${hasMore ? ` and others (${count} in total)` : ''}: minutes need a second person, and wait unless the superior can confirm them.`,
  }
  return [line]
}

/** SQL: organisation `o` is a committee below the top without an administrator. */
export const isUnmanagedCommittee = sql<boolean>`dissolved_on is null and parent_id is not null and kind in ('GRASSROOTS_COMMITTEE', 'WORK_COMMITTEE')
  and not exists (select from platform.post p where p.node_id = o.id and p.role = 'COMMITTEE_ADMIN' and ${isUsablePostSql})`

const maxCommitteesNamed = 30

/** Names the committees below the top that have no administrator. Only steps under separation of duties pass up at once. */
async function listUnmanagedCommittees(ctx: Context): Promise<LocalizedText[]> {
  const rows = await ctx.query(sql<{ name: string }>`
    select short_name as name from organisations.organisation o where ${isUnmanagedCommittee} order by length(path), path`)
  if (rows.length === 0) return []
  const names = rows.slice(0, maxCommitteesNamed).map(({ name }) => name)
  const hasMore = rows.length > names.length
  const line = {
    zh: `${names.join('、')}${hasMore ? `等${rows.length}个党（工）委` : ''}缺少党委管理员：发展党员、组织关系转接的审批暂由上级办理，培训需求等事项暂无人办理。`,
    en: `There is no committee administrator at ${names.join(', ')}${hasMore ? ` and others (${rows.length} in total)` : ''}: the superior approves admissions and transfers, while other work, such as training requests, waits.`,
  }
  return [line]
}

const maxWorkflowsNamed = 3

function formatMissingPost(shortage: Shortage, workflows: readonly LocalizedText[]): LocalizedText {
  const post = formatShortage(shortage)
  const named = workflows.slice(0, maxWorkflowsNamed)
  const more = workflows.length - named.length
  return {
    zh: `${post.zh}：${named.map(({ zh }) => zh).join('，')}${more > 0 ? `等${workflows.length}项业务` : ''}无法办结。`,
    en: `${post.en}: ${named.map(({ en }) => en).join(', ')}${more > 0 ? ` and ${more} more` : ''} cannot be finished.`,
  }
}

/**
 * Gives one line per missing post, with its workflows; the texts are empty if there are none. Residents' cases are checked for the first
 * village, because the county's agencies stand in for every village alike.
 */
export async function describeBlockedWorkflows(ctx: Context, top: Node): Promise<LocalizedText> {
  const village = await ctx.find(
    sql<{ areaCode: string }>`select area_code from agencies.agency where area_code not like '%000' order by 1 limit 1`,
  )
  const workflows = [twoPersonApproval(top), ...(await listReservedWork(ctx, top))]
  for (const defined of procedures.filter((each) => isRunAtTop(each, top)))
    workflows.push({ words: defined.words, steps: await listSteps(ctx, defined, top, village?.areaCode ?? `${top.county}000000`) })
  const byPost = new Map<string, Shortage & { blocked: LocalizedText[] }>()
  for (const { words, steps } of workflows)
    for (const shortage of await listShortages(ctx, steps)) {
      const key = `${shortage.place.id} ${shortage.role}`
      const { missing = 0, blocked = [] } = byPost.get(key) ?? {}
      byPost.set(key, { ...shortage, missing: Math.max(missing, shortage.missing), blocked: [...blocked, words] })
    }
  const posts = [...byPost.values()].toSorted((a, b) => a.place.path.localeCompare(b.place.path))
  const lines = [
    ...posts.map((post) => formatMissingPost(post, post.blocked)),
    ...(await listUnmanagedCommittees(ctx)),
    ...(await listBranchesWithoutRecorder(ctx)),
  ]
  return { zh: lines.map(({ zh }) => zh).join('\n'), en: lines.map(({ en }) => en).join('\n') }
}
