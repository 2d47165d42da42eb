/**
 * Demo history: the running assessments. The highway bureau has held all sessions but 昭通's, which is today. The other demo users'
 * organisations have scheduled their sessions for the coming weeks.
 */
import { putAppraisal } from '#contract/appraisal/appraisals'
import { listResults, tellResults } from '#contract/appraisal/results'
import { featuredCommitteeIds } from '#modules/directory/members'
import { demoId, directlyBelow, findNodes, getDemoActor } from '#modules/directory/organisations'
import { listDemoWorkplaces } from '#modules/directory/registers'
import { type Context, insert, type Node, type Services, sql } from '#platform'
import { addDays, dayOf, reportingYear } from '#rules'
import { type Assessment, getAssessment } from '../read.ts'
import { standardScheme as scheme } from '../scheme/defaultScheme.ts'
import { formGuestPanels, formPanels } from './panels.ts'
import { holdPastSessions, scheduleSessions, scheduleUpcomingSessions } from './sessions.ts'

/** The highway bureau's assessment, which the tour 远程年终考核 shows. */
export const seedTour = (ctx: Context, services: Services): Promise<void> => seedAssessments(ctx, services, [demoId('highways')])

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const committees = await findNodes(ctx, [...featuredCommitteeIds, demoId('committee', '532530000000')])
  await seedAssessments(
    ctx,
    services,
    committees.flatMap(({ id, parentId }) => [id, parentId ?? id]),
  )
  await publishBranchSchemes(ctx, services, reportingYear(dayOf(ctx.now)))
}

/** Skips the offices that already have an assessment of the reporting year. */
async function seedAssessments(ctx: Context, services: Services, officeIds: string[]): Promise<void> {
  const day = (n: number) => addDays(dayOf(ctx.now), n)
  const year = reportingYear(dayOf(ctx.now))
  const offices = await ctx.query(sql<{ id: string }>`
    select unnest(${officeIds}::uuid[]) as id
    except select organisation_id from assessments.assessment where year = ${year}`)
  for (const node of await findNodes(
    ctx,
    offices.map(({ id }) => id),
  )) {
    const office = await getDemoActor(ctx, services, node, node.kind === 'LOCAL_COMMITTEE' ? 'ORG_DEPARTMENT' : 'COMMITTEE_ADMIN')
    const assessment = await office.run(day(-24), (past) => publishScheme(past, node, year))
    if (node.id !== demoId('highways')) {
      await office.run(day(-2), (past) => formGuestPanels(past, services, assessment, node.parentId === null))
      await office.run(day(-1), (past) => scheduleUpcomingSessions(past, assessment, day(0)))
      continue
    }
    const params = { assessmentId: assessment.id }
    await office.run(day(-20), (past) => formPanels(past, services, assessment))
    await office.run(day(-18), (past) => scheduleSessions(past, assessment, ctx.now))
    await holdPastSessions(ctx, services, node, assessment)
    const { items } = await office.call(ctx.now, listResults, params)
    const units = items.filter(({ state }) => state === 'READY').map(({ sessionId, seen }) => ({ sessionId, seen }))
    // Some results are left for the demo user to release.
    await office.call(ctx.now, tellResults, params, { units: units.slice(3) })
    await office.call(ctx.now, putAppraisal, params, {
      focus: '落实“三会一课”制度、党建引领公路养护保通、上年度问题整改情况。',
      meetsOn: day(14),
      voterIds: [],
    })
  }
}

/** Publishes a scheme for each demo user's branch whose superior has none yet. */
async function publishBranchSchemes(ctx: Context, services: Services, year: number): Promise<void> {
  const { branches } = await listDemoWorkplaces(ctx)
  const superiors = await ctx.query(sql<{ id: string }>`
    select unnest(${branches.map(({ parentId }) => parentId)}::uuid[]) as id
    except select organisation_id from assessments.assessment where year = ${year}`)
  for (const node of await findNodes(
    ctx,
    superiors.map(({ id }) => id),
  )) {
    const office = await getDemoActor(ctx, services, node, 'COMMITTEE_ADMIN')
    await office.run(addDays(dayOf(ctx.now), -24), (past) => publishScheme(past, node, year))
  }
}

/** Publishes the standard scheme for all organisations directly below the office. */
async function publishScheme(ctx: Context, office: Node, year: number): Promise<Assessment> {
  const { county, path, id: organisationId, name: organisationName } = office
  const assessmentId = demoId('assessment', organisationId, String(year))
  const shared = { county, path, scheme, title: `${year}年度基层党建考核` }
  const changes = [{ zh: '从模板创建', en: 'Created from the template' }]
  await ctx.query(
    insert('assessments.assessment', { ...shared, id: assessmentId, organisationId, organisationName, year, state: 'PUBLISHED' }),
  )
  await ctx.query(
    insert('assessments.edition', { ...shared, assessmentId, number: 1, changes, byName: ctx.account.name, publishedAt: ctx.now }),
  )
  await ctx.query(sql`
    insert into assessments.session (county, id, assessment_id, unit_id, unit_name, area_code, path)
    select ${county}, gen_random_uuid(), ${assessmentId}, id, short_name, area_code, path from (${directlyBelow([organisationId])}) o`)
  return getAssessment(ctx, office, assessmentId)
}
