/** Notifies applicants of progress and officers of pending work. An officer gets one notification for all pending cases at the office. */
import { holds, innerRoles, type Permission, type Role, roleNames } from '#contract/roles'
import {
  type Context,
  type Event,
  deleteNotifications,
  findAccountsBySubject,
  type LocalizedText,
  notify,
  type Projection,
  sql,
  retractNotifications,
  isUsablePostSql,
} from '#platform'
import { isOffice, list, getAwaitedSteps, voidingStep } from '#procedures'
import { listFollowerNotices } from './workflow/recipients.ts'
import { getProcedureDefinition } from './caseDetail.ts'
import { hasDeparted } from './workflow/departures.ts'
import { findStepHooks } from './workflow/stepHooks.ts'
import { isBarredSql } from './workflow/barred.ts'
import { recheckCasesAt, recheckCasesBelow } from './workflow/recheck.ts'

interface MovedCase {
  county: string
  id: string
  number: string
  procedure: string
  version: number
  state: string
  /** The recipient: the applicant, else the assigned or named member, else the user who opened the case for an organisation. */
  accountId: string
  tells: keyof typeof reasons
  organisationId: string | null
  /** The number of entries before the case entered its current state. Distinguishes repeated visits to the same state. */
  arrived: number
}

const reasons = {
  applicant: { zh: '您是该办件的申请人。', en: 'You are the applicant.' },
  owner: { zh: '您是该事项的责任人。', en: 'You are the assignee.' },
  named: { zh: '您是该事项的当事人。', en: 'This case concerns you.' },
  writer: { zh: '您是该事项的提交人。', en: 'You submitted this.' },
}

const voidingMessage = {
  zh: '上一办理步骤录入有误，已撤销，该步骤的通知和文书作废。请查看原因。',
  en: 'The last step was entered by mistake and is voided, with its notice and documents. View the reason.',
}

export const caseNotificationsProjection: Projection = {
  name: 'cases.tell',
  listens: ['cases.case.', 'agencies.agency.', 'organisations.organisation.moved'],
  async apply(ctx, events) {
    // An agency or organisation has changed, so its pending cases may need another office (workflow/timeouts.ts).
    const changed = events.filter(({ type }) => !type.startsWith('cases.')).map(({ nodeId }) => nodeId)
    for (const { type, path } of events) if (type === 'organisations.organisation.moved') await recheckCasesBelow(ctx, path)
    changed.push(...(await listEndedAssignees(ctx, events)))
    if (changed.length > 0) await recheckCasesAt(ctx, changed)
    const ids = [...new Set(events.filter(({ type }) => type.startsWith('cases.')).map(({ subjectId }) => subjectId))]
    const moved = await ctx.query(sql<MovedCase>`
      select k.county, k.id, k.number, k.procedure, k.version, k.state, coalesce(k.organisation_id, k.received_by) as organisation_id, who.account_id, who.tells,
        (select coalesce(max(e.place), 0)::int from cases.entry e where e.county = k.county and e.case_id = k.id and e.state <> k.state) as arrived
      from cases.case k join lateral (
        select a.id as account_id, 'applicant' as tells, 1 as n from platform.account a where a.person_id = k.applicant_id and a.closed_at is null
        union all select a.id, case when t.done_on is null then 'owner' else 'named' end, case when t.done_on is null then 2 else 3 end
          from cases.turn t join platform.account a on a.subject_id = t.person_id and a.closed_at is null where t.county = k.county and t.case_id = k.id
        union all select e.account_id, 'writer', 4 from cases.entry e where e.county = k.county and e.case_id = k.id and e.place = 1 and k.applicant_id is null
        order by n limit 1) who on who.account_id is not null
      where k.id = any(${ids}::uuid[]) and not k.packed and not exists (
        select from cases.concerned c join platform.account a on a.subject_id = c.member_id
        where c.county = k.county and c.case_id = k.id and a.id = who.account_id and ${hasDeparted})`)
    await notifyApplicants(ctx, moved, events)
    for (const event of events.filter(({ type }) => type === 'cases.case.raised')) {
      // A pushed notification is written again, also if muted, because one about an earlier step may just have replaced it.
      const urgency = event.data['isPushed'] === true ? { isUrgent: true as const } : {}
      await notify(
        ctx,
        (await listFollowerNotices(ctx, event)).map((notice) => ({ ...notice, ...urgency })),
      )
    }
    const offices = await ctx.query(sql<{ nodeId: string }>`
      select distinct t.node_id from cases.case k join cases.turn t on t.county = k.county and t.case_id = k.id
      where k.id = any(${ids}::uuid[]) and t.node_id is not null`)
    const unassigned = events.filter(({ type }) => type === 'cases.case.unassigned')
    await notifyUnassignedMembers(ctx, unassigned)
    await notifyOfficers(ctx, [...new Set([...offices, ...unassigned].map(({ nodeId }) => nodeId))])
  },
  // Sent notifications are not rebuilt.
  async reset() {},
}

/** Notifies applicants of progress, except for steps that they took themselves. */
async function notifyApplicants(ctx: Context, moved: readonly MovedCase[], events: readonly Event[]): Promise<void> {
  const last = new Map(events.map((event) => [event.subjectId, event]))
  // The earlier notification is obsolete, and no new one is due, if the user has just acted or a later case has taken over.
  const silent = new Set<string>()
  for (const { id, procedure, accountId } of moved)
    if (last.get(id)?.accountId === accountId || (await findStepHooks(ctx, procedure)?.isSuperseded?.(ctx, id)) === true) silent.add(id)
  await deleteNotifications(
    ctx,
    moved.flatMap(({ id, accountId }) => (silent.has(id) ? [{ accountId, once: `cases.moved:${id}` }] : [])),
  )
  await notify(
    ctx,
    moved.flatMap(({ id, number, procedure, version, state, accountId, tells, organisationId, arrived }) => {
      const { words, states, steps } = getProcedureDefinition(procedure, version)
      const event = last.get(id)
      // A step that reflects a related case or issues a document is notified even though the state is unchanged.
      const followed = steps[String(event?.data['step'])]
      const isNews = followed?.to === 'same' && (followed.follows ?? followed.paper) !== undefined
      const isVoiding = event?.data['step'] === voidingStep
      const statusLabel = isNews ? followed.words : states[state]?.words
      if (statusLabel === undefined || silent.has(id)) return []
      return [
        {
          accountId,
          kind: 'cases.moved',
          title: {
            zh: `${words.zh}（尾号${number.slice(-4)}）：${statusLabel.zh}`,
            en: `${words.en} (…${number.slice(-4)}): ${statusLabel.en}`,
          },
          body: isVoiding ? voidingMessage : describeNextStep(procedure, version, state),
          because: reasons[tells],
          href: tells === 'writer' ? `/cases/${id}?of=${organisationId}` : `/cases/${id}`,
          once: `cases.moved:${id}:${isNews || isVoiding ? event?.id : arrived}`,
          insteadOf: `cases.moved:${id}`,
        },
      ]
    }),
  )
}

/** Replaces the notification of a member who was named only by a voided step. They can no longer open the case. */
async function notifyUnassignedMembers(ctx: Context, events: readonly Event[]): Promise<void> {
  for (const { id: eventId, subjectId, data } of events) {
    if (typeof data['personId'] !== 'string') continue
    const accountId = (await findAccountsBySubject(ctx, [data['personId']])).get(data['personId'])
    if (accountId === undefined) continue
    await notify(ctx, [
      {
        accountId,
        kind: 'cases.moved',
        title: { zh: '此前指派给您的一件事项已撤销指派', en: 'A case is no longer assigned to you' },
        body: { zh: '该指派录入有误，无须办理。', en: 'It was assigned by mistake. You need not act.' },
        because: reasons.named,
        href: '/services',
        once: `cases.moved:${subjectId}:${eventId}`,
        insteadOf: `cases.moved:${subjectId}`,
      },
    ])
  }
}

/** Checks whether a case in this state waits for the applicant or a named member. */
function waitsForPerson(procedure: string, version: number, state: string): boolean {
  const defined = getProcedureDefinition(procedure, version)
  return getAwaitedSteps(defined, state).some(([, { by }]) =>
    list(by).some((side) => defined.sides[side] !== 'machine' && !isOffice(defined.sides[side])),
  )
}

const maxCounted = 100

const notifiedRoles = roleNames.filter((role) => holds(role, 'handle:content', true))

/** Notifies each officer at these offices of the number of cases they may act on. Omits cases from which separation of duties bars them. */
async function notifyOfficers(ctx: Context, nodeIds: readonly string[]): Promise<void> {
  const keyOf = (nodeId: string, role: Role) => `cases.toHandle:${nodeId}:${role}`
  const [turns, holders] = await Promise.all([
    ctx.query(sql<{ nodeId: string; may: Permission; barredIds: string[]; count: number }>`
      select t.node_id, t.may, t.count, array(select a.id from platform.post p join platform.account a on a.id = p.account_id
        where t.hands <> '{}' and p.node_id = t.node_id and p.role = any(${notifiedRoles}::text[]) and ${isBarredSql()}) as barred_ids
      from (select o.node_id, t.may, t.hands, count(*)::int as count from unnest(${nodeIds}::uuid[]) as o(node_id)
        cross join lateral (select may, hands from cases.turn where node_id = o.node_id and done_on is null limit ${maxCounted}) t group by 1, 2, 3) t`),
    ctx.query(sql<{ nodeId: string; accountId: string; role: Role }>`
      select distinct p.node_id, p.account_id, p.role from platform.post p
      where p.node_id = any(${nodeIds}::uuid[]) and p.role = any(${notifiedRoles}::text[]) and ${isUsablePostSql}`),
    retractNotifications(
      ctx,
      nodeIds.flatMap((nodeId) => notifiedRoles.map((role) => keyOf(nodeId, role))),
    ),
  ])
  const at = Map.groupBy(turns, ({ nodeId }) => nodeId)
  const waiting = holders.flatMap(({ nodeId, accountId, role }) => {
    const count = (at.get(nodeId) ?? [])
      .filter(({ may, barredIds }) => holds(role, may, true) && !barredIds.includes(accountId))
      .reduce((sum, turn) => sum + turn.count, 0)
    return count === 0 ? [] : [{ nodeId, accountId, role, count }]
  })
  await notify(
    ctx,
    waiting.map(({ nodeId, accountId, role, count }) => ({
      accountId,
      kind: 'cases.toHandle',
      title: {
        zh: `待处理办件：${count}${count === maxCounted ? '件以上' : '件'}`,
        en: `Pending cases: ${count}${count === maxCounted ? ' or more' : ''}`,
      },
      body: { zh: '按到期时间排序。', en: 'Sorted by due date.' },
      because: { zh: '您是该单位的经办人员。', en: 'You handle cases at this office.' },
      href: innerRoles.includes(role) ? '/console/' : holds(role, 'read:organisation') ? '/organisation/cases' : '/console/cases',
      once: keyOf(nodeId, role),
    })),
  )
}

/** Lists the merged or dissolved organisations to which these events have returned a case. */
async function listEndedAssignees(ctx: Context, events: readonly Event[]): Promise<string[]> {
  const ids = events.flatMap(({ type, subjectId }) => (type === 'cases.case.moved' ? subjectId : []))
  const ended = await ctx.query(sql<{ id: string }>`
    select distinct o.id from cases.case k join cases.turn t on t.county = k.county and t.case_id = k.id and t.done_on is null
    join organisations.organisation o on o.id = t.node_id and o.dissolved_on is not null where k.id = any(${ids}::uuid[])`)
  return ended.map(({ id }) => id)
}

function describeNextStep(procedure: string, version: number, state: string): LocalizedText {
  const end = getProcedureDefinition(procedure, version).states[state]?.end
  if (end === 'done') return { zh: '已办结，请查看办理结果。', en: 'Closed. View the result.' }
  if (end !== undefined) return { zh: '办理已结束，请查看原因。', en: 'This case has ended. View the reason.' }
  return waitsForPerson(procedure, version, state)
    ? { zh: '待您办理，请及时处理。', en: 'Your action is required.' }
    : { zh: '请查看办理进度。', en: 'View progress for details.' }
}
