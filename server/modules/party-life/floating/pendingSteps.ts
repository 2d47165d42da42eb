/**
 * Pending steps of registrations (轮到谁) and the side responsible for each. One table drives the home page, the task list and
 * notifications. Pending steps are derived from the records, so one disappears as soon as any officer completes it.
 */
import type { z } from 'zod'
import { type FloatTurn, floatTurns } from '#contract/party-life/floating'
import { holds, roleNames } from '#contract/roles'
import { placeLabel } from '#modules/directory/areas'
import { directlyBelow, findNode, namesOf, listAlternateApprovers } from '#modules/directory/organisations'
import {
  type Context,
  formatNameList,
  type Node,
  notify,
  type RawBuilder,
  Scope,
  type LocalizedText,
  sql,
  retractNotifications,
  type Task,
  isUsablePostSql,
} from '#platform'
import { addDays, citationOf, ruleInteger, dayOf, nationalDefault } from '#rules'
import type { StoredRegistration } from './rows.ts'

type PendingStep = z.output<typeof FloatTurn>
/** The side responsible for a step. */
type ResponsibleSide = 'HOME' | 'HOME_COMMITTEE' | 'HOST'

interface PendingStepDefinition {
  by: ResponsibleSide
  /** SQL condition on `r` (floating.registration). Absent for disputes, which are in another table. */
  when?: (today: string) => RawBuilder<boolean>
  /** Builds the title from the names of the waiting members. */
  title: (names: LocalizedText) => LocalizedText
  /** Button label. */
  act: LocalizedText
  /** Query string that filters the console list to these registrations. */
  filter?: string
  /**
   * Notification sent immediately, for steps triggered by another person's action. Steps triggered by a deadline are notified by `jobs.ts`.
   */
  told?: { kind: string; may: 'issue:pass' | 'write:floating'; body: LocalizedText; ruleId: string }
}

/** Number of days before a deadline at which its step becomes pending. */
const leadDays = 14
/** Maximum number of members listed per pending step. */
const maxListedMembers = 20

/** SQL condition: the member is away and contact is not lost. */
const isAwayAndReachable = sql<boolean>`r.state in ('REGISTERED_OUT', 'PASS_ISSUED', 'REPORTED_IN', 'ASSIGNED', 'PARTICIPATING', 'MOVED')`
/** SQL condition: the absence is short, so it needs a letter of membership instead of a pass. */
const isShort = () => sql<boolean>`
  coalesce(r.expected_back_on < r.out_on + make_interval(months => ${ruleInteger('FLOW-CERTIFICATE', 'underMonths', nationalDefault)}), false)`
/** SQL condition: the rule's deadline is on or before `by`, and the member has not been contacted since the deadline. */
const isDueWithoutContact = (ruleId: string, by: string) => sql<boolean>`
  (${isAwayAndReachable} and r.clocks ->> ${ruleId} <= ${by} and coalesce(r.last_contact_on::text, '') <= r.clocks ->> ${ruleId})`
const yesterday = (today: string) => addDays(today, -1)
const soon = (today: string) => addDays(today, leadDays)

/** All steps that can be pending during an absence. */
const stepDefinitions: Record<PendingStep['turn'], PendingStepDefinition> = {
  ISSUE: {
    by: 'HOME_COMMITTEE',
    when: () => sql`((r.state = 'REGISTERED_OUT' or (r.state = 'MOVED' and r.issued_on is null)) and not ${isShort()})`,
    title: ({ zh, en }) => ({ zh: `${zh}的活动证待发放`, en: `Pass to be issued: ${en}` }),
    act: { zh: '发证', en: 'Issue pass' },
    filter: 'state=REGISTERED_OUT',
    told: {
      kind: 'floating.toIssue',
      may: 'issue:pass',
      body: {
        zh: '该党员已登记外出，请核对去向后发证。',
        en: 'The member has registered as away. Check the destination and issue a pass.',
      },
      ruleId: 'FLOW-PASS',
    },
  },
  CERTIFY: {
    by: 'HOME',
    when: (today) => sql`(r.state = 'REGISTERED_OUT' and ${isShort()} and r.expected_back_on >= ${today}
      and not exists (select from floating.entry e where e.county = r.county and e.registration_id = r.id and e.letter_of = r.organisation_id))`,
    title: ({ zh, en }) => ({
      zh: `${zh}短期外出，待开具党员证明信`,
      en: `Membership letter to be issued: ${en}`,
    }),
    act: { zh: '开具证明信', en: 'Issue letter' },
  },
  RENEW: {
    by: 'HOME_COMMITTEE',
    // A revoked pass is not proposed for renewal.
    when: (today) => sql`(${isAwayAndReachable} and r.clocks ->> 'FLOW-PASS-VALID' < ${soon(today)} and exists (select from floating.pass p
      where p.county = r.county and p.registration_id = r.id and p.valid_until = r.valid_until and p.state in ('ACTIVE', 'EXPIRED')))`,
    title: ({ zh, en }) => ({ zh: `${zh}的活动证即将到期`, en: `Pass expiring soon: ${en}` }),
    act: { zh: '换证', en: 'Renew pass' },
    filter: 'clock=FLOW-PASS-VALID',
  },
  NAME_CONTACT: {
    by: 'HOME',
    when: () => sql`(${isAwayAndReachable} and r.contact_id is null)`,
    title: ({ zh, en }) => ({ zh: `${zh}已外出，待指定支部联系人`, en: `Branch contact needed: ${en}` }),
    act: { zh: '指定联系人', en: 'Assign contact' },
  },
  ARRIVE: {
    by: 'HOME',
    when: (today) => isDueWithoutContact('FLOW-ARRIVE', yesterday(today)),
    title: ({ zh, en }) => ({ zh: `${zh}逾期未报到`, en: `Overdue to report in: ${en}` }),
    act: { zh: '核实情况', en: 'Follow up' },
    filter: 'clock=FLOW-ARRIVE',
  },
  CONTACT: {
    by: 'HOME',
    when: (today) => sql`(${isAwayAndReachable} and r.clocks ->> 'FLOW-CONTACT' < ${soon(today)})`,
    title: ({ zh, en }) => ({ zh: `${zh}待定期联系`, en: `Regular contact due: ${en}` }),
    act: { zh: '联系党员', en: 'Contact member' },
    filter: 'clock=FLOW-CONTACT',
  },
  RETURN: {
    by: 'HOME',
    when: (today) => isDueWithoutContact('FLOW-RETURN', today),
    title: ({ zh, en }) => ({ zh: `${zh}已到预计返回日期`, en: `Due to return: ${en}` }),
    act: { zh: '核实情况', en: 'Follow up' },
    filter: 'clock=FLOW-RETURN',
  },
  TRANSFER: {
    by: 'HOME',
    when: (today) => isDueWithoutContact('FLOW-TRANSFER', yesterday(today)),
    title: ({ zh, en }) => ({
      zh: `${zh}在固定地点满6个月，建议转接组织关系`,
      en: `Transfer recommended after six months: ${en}`,
    }),
    act: { zh: '协商转接', en: 'Discuss transfer' },
    filter: 'clock=FLOW-TRANSFER',
  },
  ASSIGN: {
    by: 'HOST',
    when: () => sql`r.state = 'REPORTED_IN'`,
    title: ({ zh, en }) => ({ zh: `${zh}已报到，待编入支部`, en: `Awaiting branch assignment: ${en}` }),
    act: { zh: '编入支部', en: 'Assign' },
    filter: 'state=REPORTED_IN',
    told: {
      kind: 'floating.toAssign',
      may: 'write:floating',
      body: { zh: '编入后，该党员可查看支部活动。', en: 'Once assigned, the member can see the branch’s meetings.' },
      ruleId: 'FLOW-LIFE',
    },
  },
  RING: {
    by: 'HOST',
    when: (today) => isDueWithoutContact('FLOW-RADAR', yesterday(today)),
    title: ({ zh, en }) => ({ zh: `${zh}长期未参加组织生活`, en: `No recent attendance: ${en}` }),
    act: { zh: '电话联系', en: 'Call' },
    filter: 'clock=FLOW-RADAR',
  },
  ANSWER: {
    by: 'HOST',
    title: ({ zh, en }) => ({ zh: `${zh}对参加记录有异议`, en: `Attendance disputed: ${en}` }),
    act: { zh: '答复异议', en: 'Reply' },
  },
}

/** SQL condition on `r`: the member waits for a first pass or a renewal. */
export const awaitsPass = (today: string): RawBuilder<boolean> =>
  sql`(${stepDefinitions.ISSUE.when?.(today)} or ${stepDefinitions.RENEW.when?.(today)})`

/**
 * Lists floating members who are the only officer of the organisation that must act for them. They cannot act for themselves, so the
 * nearest superior with another officer does; this returns the members for whom that is `node`. The search walks down the tree and stops
 * where another officer exists or there are no registrations.
 */
async function listEscalatedMembers(ctx: Context, node: Node): Promise<{ memberId: string; placeId: string }[]> {
  const officerRoles = roleNames.filter((role) => holds(role, 'write:floating', true))
  const escalated: { memberId: string; placeId: string }[] = []
  /** SQL condition: the subtree of `o` is home or host of some registration. */
  const hasRegistrations = sql.join(
    [sql`r.path`, sql`r.host_path`, sql`r.branch_path`].map(
      (path) => sql`exists (select from floating.registration r where ${path} >= o.path and ${path} < left(o.path, -1) || '0')`,
    ),
    sql` or `,
  )
  /**
   * Organisations still to search below, mapped to their only officer (if any). Further down, only that officer can still be escalated
   * here.
   */
  let frontier = new Map<string, string | undefined>([[node.id, undefined]])
  while (frontier.size > 0) {
    const below = await ctx.query(sql<{ id: string; parentId: string; people: string[]; isOut: boolean }>`
      select o.id, o.parent_id, t.people, exists (select from floating.registration r where r.member_id = t.people[1]) as is_out
      from (${directlyBelow([...frontier.keys()])}) o cross join lateral (select array(
        select distinct coalesce(a.subject_id, a.id) from platform.post p join platform.account a on a.id = p.account_id
        where p.node_id = o.id and p.role = any(${officerRoles}::text[]) and ${isUsablePostSql} limit 2) as people) t where ${hasRegistrations}`)
    const next: typeof frontier = new Map()
    for (const { id, parentId, people, isOut } of below) {
      const [only, [person, another]] = [frontier.get(parentId), people]
      if (another !== undefined || (person !== undefined && (!isOut || (only ?? person) !== person))) continue
      if (person !== undefined) escalated.push({ memberId: person, placeId: id })
      next.set(id, person ?? only)
    }
    frontier = next
  }
  return escalated
}

/** SQL: the paths of the merged and dissolved organisations whose nearest active superior is `node`. */
const endedPathsBelow = (node: Node) => sql`array(
  with recursive ended as (
    select id, path from organisations.organisation where parent_id = ${node.id} and dissolved_on is not null
    union all select o.id, o.path from ended e join organisations.organisation o on o.parent_id = e.id)
  select path from ended)`

/** Lists the pending steps for the caller's current post. */
export async function listPendingFloatingSteps(ctx: Context): Promise<PendingStep[]> {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'write:floating')) return []
  const { node } = post
  const { id, subjectId } = ctx.account
  const escalated = await listEscalatedMembers(ctx, node)
  const scope = new Scope(node.path)
  /**
   * SQL condition: this organisation is responsible and the caller is not the member. Matches the exact path, or the subtree if some
   * members are escalated here.
   */
  const isResponsible = (place: RawBuilder<unknown>, member: RawBuilder<unknown>, ...paths: RawBuilder<unknown>[]) => {
    const pathConditions = paths.map((path) => (escalated.length === 0 ? sql`${path} = ${node.path}` : scope.covers(path)))
    return sql<boolean>`((${sql.join(pathConditions, sql` or `)}) and ${member} is distinct from ${subjectId} and (${place} = ${node.id} or (${member}, ${place}) in (
      select * from unnest(${escalated.map(({ memberId }) => memberId)}::uuid[], ${escalated.map(({ placeId }) => placeId)}::uuid[]))))`
  }
  const conditionBySide: Record<ResponsibleSide, RawBuilder<boolean>> = {
    HOME: isResponsible(sql`r.organisation_id`, sql`r.member_id`, sql`r.path`),
    // An officer cannot issue a pass for themselves or for an absence they registered.
    HOME_COMMITTEE: holds(post.role, 'issue:pass')
      ? sql`(${scope.covers(sql`r.path`)} and not ${id} = any(r.hands) and r.member_id is distinct from ${subjectId})`
      : sql`false`,
    HOST: isResponsible(sql`coalesce(r.branch_id, r.host_id)`, sql`r.member_id`, sql`r.host_path`, sql`r.branch_path`),
  }
  const today = dayOf(ctx.now)
  const waiting = floatTurns.flatMap((turn) => {
    const { by, when } = stepDefinitions[turn]
    if (when === undefined) return []
    return sql`(select ${turn} as turn, r.id, r.member_id, r.name, r.organisation_id as "homeId",
      concat_ws('，', nullif(r.place, ''), nullif(r.unit, '')) as place, count(*) over ()::int as count
      from floating.registration r where ${conditionBySide[by]} and ${when(today)} order by r.out_on desc, r.id limit ${maxListedMembers})`
  })
  // If the host is in another province, the home branch answers. If it has ended, its superior does.
  const disputed = sql`(select 'ANSWER', p.registration_id, p.member_id, p.name, p.organisation_id, p.title, count(*) over ()::int
    from floating.participation p where (${isResponsible(sql`coalesce(p.host_id, p.organisation_id)`, sql`p.member_id`, sql`p.path`, sql`p.host_path`)}
        or (p.host_path = any(${endedPathsBelow(node)}) and p.member_id is distinct from ${subjectId}))
      and p.dispute is not null and p.outcome is null order by p.disputed_at limit ${maxListedMembers})`
  const rows = await ctx.query(sql<{
    turn: PendingStep['turn']
    id: string
    memberId: string
    name: string
    homeId: string
    place: string
    count: number
  }>`
    ${sql.join([...waiting, disputed], sql` union all `)}`)
  const homes = await namesOf(ctx, [...new Set(rows.map(({ homeId }) => homeId))])
  return floatTurns.flatMap((turn) => {
    const stepRows = rows.filter((row) => row.turn === turn)
    const [first] = stepRows
    if (first === undefined) return []
    const { by, title, act } = stepDefinitions[turn]
    // The home branch is shown the destination. The other sides are also shown the name of the home branch.
    const people = stepRows.map(({ id: registrationId, memberId, name, homeId, place }) => {
      const note = describeMove(by === 'HOME' ? undefined : homes.get(homeId), place, turn)
      return { registrationId, memberId, name, about: note.zh, note }
    })
    const names = formatNameList(
      stepRows.map(({ name }) => name),
      first.count,
    )
    return [{ turn, title: title(names), act, side: by === 'HOST' ? ('IN' as const) : ('OUT' as const), count: first.count, people }]
  })
}

function describeMove(home: string | undefined, place: string, turn: PendingStep['turn']): LocalizedText {
  const label = turn === 'ANSWER' ? { zh: '活动', en: 'Meeting' } : { zh: '去向', en: 'Destination' }
  return {
    zh: [home && `来自${home}`, place && `${label.zh}：${place}`].filter(Boolean).join('，'),
    en: [home && `From ${placeLabel(home).en}`, place && `${label.en}: ${place}`].filter(Boolean).join('. '),
  }
}

/** Returns the console link for a pending step: the filtered list with the first registration selected. */
function consoleHref({ turn, side, count: all, people }: PendingStep): string {
  if (turn === 'ANSWER') return '/console/floating/participations?disputed=true'
  const { filter } = stepDefinitions[turn]
  return `/console/floating?side=${side}${filter === undefined || all === 1 ? '' : `&${filter}`}&id=${people[0]?.registrationId ?? ''}`
}

/** Returns the caller's pending steps as entries for the task list. */
export const listFloatingTasks = async (ctx: Context): Promise<Task[]> =>
  (await listPendingFloatingSteps(ctx)).map((one) => {
    const { turn, title, act, people } = one
    const only = people.length === 1 ? people[0] : undefined
    return {
      key: `floating ${ctx.post.node.id} ${turn}`,
      kind: `floating.${turn}`,
      title,
      act,
      note: only?.note ?? { zh: '', en: '' },
      href: consoleHref(one),
      postId: ctx.post.id,
      since: null,
      due: null,
    }
  })

/** Notifies the officers responsible for the next step, and retracts notifications for completed steps. */
export async function notifyPendingSteps(
  ctx: Context,
  { county, id, memberId, name, homeId, hostId, hands }: StoredRegistration,
): Promise<void> {
  for (const { by, when, title, told } of Object.values(stepDefinitions)) {
    if (told === undefined || when === undefined) continue
    const once = `${told.kind}:${id}`
    const waits = await ctx.find(
      sql`select from floating.registration r where r.county = ${county} and r.id = ${id} and ${when(dayOf(ctx.now))}`,
    )
    const place = by === 'HOST' ? hostId : homeId
    const node = waits === undefined || place === null ? undefined : await findNode(ctx, place)
    if (node === undefined) {
      await retractNotifications(ctx, [once])
      continue
    }
    const next = await listAlternateApprovers(ctx, node, told.may, { subjects: [memberId], accounts: by === 'HOST' ? [] : hands })
    await notify(
      ctx,
      next.map(({ accountId }) => ({
        accountId,
        kind: told.kind,
        title: title({ zh: name, en: name }),
        body: told.body,
        because: { zh: `该事项待您办理。依据：${citationOf(told.ruleId)}`, en: `This task is assigned to you. ${citationOf(told.ruleId)}` },
        href: pendingStepHref(by === 'HOST' ? 'IN' : 'OUT', id),
        once,
      })),
    )
  }
}

/** Returns the link for a registration's pending step. It opens a page on the phone, or the record on the console. */
export const pendingStepHref = (side: 'OUT' | 'IN', registrationId: string): string => `/floating/turns?side=${side}&id=${registrationId}`
