/** An expert's or a unit's own invitations and appointments: their page, their replies and their calendar feed. */
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/appraisal/panels'
import { holds, type Permission } from '#contract/roles'
import type { CalendarEntry } from '#modules/portal/papers'
import { domainError, type Context, DomainError, type Post, sql, notifyAll, update, versionOf } from '#platform'
import { type Assessment, assessmentOf, getAssessment, isVoid } from '../read.ts'
import { listDraws, serializeDraw } from './draw.ts'
import { findPlan } from './plan.ts'
import { listPoolExperts } from './pool.ts'
import {
  appointmentOf,
  sortedAppointments,
  queryUnitSessions,
  formatSessionTime,
  listOfficeAccounts,
  hasActiveSeat,
  type UnitSession,
  listUnitSessions,
} from './units.ts'

type MyAssessments = ReturnsOf<typeof contract.listMyAssessing>

/** Runs `work` in sequence for the caller's posts that have the permission, once per organisation. */
async function collectAcrossPosts<T>(
  ctx: Context,
  permission: Permission,
  work: (postCtx: Context, post: Post) => Promise<T[]>,
): Promise<T[]> {
  const found: T[] = []
  const posts = new Map(ctx.account.posts.filter(({ role }) => holds(role, permission, true)).map((post) => [post.node.id, post]))
  for (const post of posts.values()) found.push(...(await ctx.as({ ...ctx.caller, post }, (postCtx) => work(postCtx, post))))
  return found
}

/** Lists the open assessments of the post's organisation whose expert pool includes the caller. */
export const listExpertInvitations = (ctx: Context, { node }: Post) =>
  ctx.query(sql<Assessment & { answer: string; invitedAt: string }>`
    select a.*, e.state as answer, e.invited_at from assessments.assessment a
    join assessments.expert e on e.county = a.county and e.assessment_id = a.id and e.account_id = ${ctx.account.id}
    where a.county = ${node.county} and a.organisation_id = ${node.id} and a.state <> 'CLOSED' order by a.year desc`)

/** Lists the announced sessions of the post's unit. */
export const listUnitAppointments = (ctx: Context, { node }: Post): Promise<UnitSession[]> =>
  queryUnitSessions(
    ctx,
    sql`unit_id = ${node.id} and starts_at is not null and not ${isVoid}
      and exists (select from assessments.assessment a where a.county = s.county and a.id = s.assessment_id and a.state <> 'CLOSED')`,
  )

async function loadAssessmentSummary(ctx: Context, assessment: Assessment, post: Post) {
  const { id: assessmentId, title, organisationId, organisationName, state } = assessment
  const [plan, draws] = await Promise.all([findPlan(ctx, assessment), listDraws(ctx, assessment)])
  return {
    assessmentId,
    title,
    organisationId,
    organisationName,
    state,
    postId: post.id,
    days: plan?.frame.days ?? [],
    draws: draws.map(serializeDraw),
  }
}

export async function listMyAssessments(ctx: Context): Promise<MyAssessments> {
  const invitations = await collectAcrossPosts(ctx, 'score:assessment', async (postCtx, post) => {
    const found: MyAssessments['invitations'] = []
    for (const assessment of await listExpertInvitations(postCtx, post)) {
      const [units, pool, summary] = await Promise.all([
        listUnitSessions(postCtx, assessment),
        listPoolExperts(postCtx, assessment),
        loadAssessmentSummary(postCtx, assessment, post),
      ])
      const appointments = sortedAppointments(units.filter((unit) => hasActiveSeat(unit, ctx.account.id)))
      for (const { postId: _post, ...expert } of pool.filter(({ accountId }) => accountId === ctx.account.id))
        found.push({
          ...summary,
          expert,
          awayVersion: versionOf(expert.away),
          appointments,
          units: units.map(({ unitId, unitName }) => ({ unitId, name: unitName })),
        })
    }
    return found
  })
  const appointments = await collectAcrossPosts(ctx, 'answer:assessment', async (postCtx, post) => {
    const found: MyAssessments['appointments'] = []
    for (const unit of await listUnitAppointments(postCtx, post)) {
      const summary = await loadAssessmentSummary(postCtx, await assessmentOf(postCtx, unit), post)
      found.push(
        ...appointmentOf(unit).map((appointment) => ({
          ...summary,
          appointment,
          confirmed: unit.isConfirmed,
          cannot: isUnitUnavailable(unit),
        })),
      )
    }
    return found
  })
  return { invitations, appointments }
}

/** Returns true if the unit is unavailable at its session time, as reported by the unit or recorded by the office. */
export const isUnitUnavailable = (unit: UnitSession): boolean =>
  appointmentOf(unit).some(({ talkStart, end }) =>
    unit.away.some(({ from, until }) => Date.parse(from) < Date.parse(end) && Date.parse(talkStart) < Date.parse(until)),
  )

/**
 * Runs `work` in the caller's expert post, with the assessment locked.
 * @throws DomainError NOT_FOUND
 */
export async function asExpert(
  ctx: Context,
  id: string,
  work: (postCtx: Context, assessment: Assessment) => Promise<unknown>,
): Promise<void> {
  const done = await collectAcrossPosts(ctx, 'score:assessment', async (postCtx, post) =>
    (await listExpertInvitations(postCtx, post)).some((each) => each.id === id)
      ? [await work(postCtx, await getAssessment(postCtx, post.node, id, { lock: true }))]
      : [],
  )
  if (done.length === 0) throw new DomainError('NOT_FOUND')
}

/** How many times a unit may decline. After that it must talk to the office directly. */
const maxDeclines = 5

/**
 * Records whether the unit will attend. Declining creates a schedule clash, which appears on the office's Today (今天) page.
 * @throws DomainError NOT_FOUND, WRONG_STATE, STALE_VERSION
 */
export async function answerAppointment(
  ctx: Context,
  id: string,
  { start, comes }: BodyOf<typeof contract.answerAppointment>,
): Promise<void> {
  const done = await collectAcrossPosts(ctx, 'answer:assessment', async (postCtx, post) => {
    await postCtx.query(sql`select from assessments.session where unit_id = ${post.node.id} and id = ${id} for no key update`)
    const unit = (await listUnitAppointments(postCtx, post)).find((each) => each.id === id)
    const [appointment] = unit === undefined ? [] : appointmentOf(unit)
    if (unit === undefined || appointment === undefined) return []
    const { talkStart, end, unitName } = appointment
    if (Date.parse(start) !== Date.parse(appointment.start))
      throw domainError('STALE_VERSION', '考核时间已调整，请查看后重新回复。', 'The time has changed. Review it and reply again.')
    if (unit.state !== 'WAITING') throw domainError('WRONG_STATE', '考核已开始，无需回复。', 'The session has started. No reply is needed.')
    if (comes ? unit.isConfirmed && !isUnitUnavailable(unit) : isUnitUnavailable(unit)) return [unit]
    if (!comes && unit.away.length >= maxDeclines)
      throw domainError(
        'WRONG_STATE',
        '改期次数已达上限，请联系考核办公室。',
        'The rescheduling limit is reached. Contact the assessment office.',
      )
    const others = unit.away.filter((span) => !isUnitUnavailable({ ...unit, away: [span] }))
    const away = comes ? others : [...others, { from: talkStart, until: end }]
    await postCtx.query(update('assessments.session', { county: unit.county, id }, { isConfirmed: comes, away }))
    postCtx.happened('assessments.appointment.answered', post.node, id, { person: null, data: { comes } })
    if (comes) return [unit]
    const assessment = await assessmentOf(postCtx, unit)
    const { zh, en } = formatSessionTime(talkStart)
    await notifyAll(postCtx, await listOfficeAccounts(postCtx, assessment), {
      kind: 'assessments.schedule',
      title: { zh: `${unitName}${zh}无法参加考核`, en: `${unitName} cannot attend on ${en}` },
      body: { zh: '请另行安排时间。', en: 'Please reschedule.' },
      because: { zh: `您负责组织${assessment.title}。`, en: `You are organising ${schemeText(assessment.title).en}.` },
      href: `/console/schedule?assessment=${assessment.id}`,
      once: `assessments.cannotCome:${id}:${talkStart}`,
    })
    return [unit]
  })
  if (done.length === 0) throw new DomainError('NOT_FOUND')
}

/** Builds the caller's calendar entries. An expert's entry starts with the reading; a unit's entry covers only the talk. */
export async function calendarEntries(ctx: Context): Promise<CalendarEntry[]> {
  const revisionOf = ({ version, announcedAt, startsAt }: UnitSession) => ({ number: version, at: new Date(announcedAt ?? startsAt ?? 0) })
  const asPanel = await collectAcrossPosts(ctx, 'score:assessment', async (postCtx, post) => {
    const ids = (await listExpertInvitations(postCtx, post)).map(({ id }) => id)
    const units = await queryUnitSessions(
      postCtx,
      sql`county = ${post.node.county} and assessment_id = any(${ids}::uuid[]) and not ${isVoid}`,
    )
    return units
      .filter((unit) => hasActiveSeat(unit, ctx.account.id))
      .flatMap((unit) =>
        appointmentOf(unit).map(({ start, end, room }) => {
          return { id: unit.id, start, end, title: `考核${unit.unitName}`, place: `${room}号考核室`, revision: revisionOf(unit) }
        }),
      )
  })
  const asUnit = await collectAcrossPosts(ctx, 'answer:assessment', async (postCtx, post) =>
    (await listUnitAppointments(postCtx, post)).flatMap((unit) =>
      appointmentOf(unit).map(({ talkStart, end }) => {
        return { id: unit.id, start: talkStart, end, title: `${unit.unitName}年终考核`, place: '视频连线', revision: revisionOf(unit) }
      }),
    ),
  )
  return [...asPanel, ...asUnit]
}
