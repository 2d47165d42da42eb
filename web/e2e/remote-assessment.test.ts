/**
 * The highway bureau's year-end assessment (story 3): the scheme, six panels, sixteen sessions in one working day, results, an appeal, a
 * rectification, the secretaries' reports and the archive. The steps are in assessment/. The clock advances between sessions.
 */
import { expect, onTestFinished, test } from 'vitest'
import { getGrant, getRoomRecord } from '#contract/core/rooms'
import { demoId } from '#modules/directory/organisations'
import { setClock } from '#platform'
import { dayOf } from '#rules'
import { joinAsLightClient } from '../../server/test/services/lightClient.ts'
import { type AssessmentParams, readPanels } from '../../server/test/drivers/panels.ts'
import type { Person } from '../../server/test/harness/person.ts'
import { joinTestRoom } from '../../server/test/drivers/rooms.ts'
import { giveAllMarks, settleMarks, takeSessionStep } from '../../server/test/drivers/session.ts'
import { runAppraisal } from './assessment/appraisal.ts'
import { drawAndSchedule, signInPostHolder, checkMonitoringDesk } from './assessment/panels.ts'
import { closeAssessmentYear, sendResultsAndAppeal } from './assessment/results.ts'
import { draftAndPublishScheme } from './assessment/scheme.ts'
import { runLiveSession } from './assessment/session.ts'
import { createScenario, type Scenario } from './life/scenario.ts'

const organisationId = demoId('highways')
const minute = 60_000

type Unit = Awaited<ReturnType<typeof readPanels>>['units'][number]

/** Signs in the participants of a session. */
async function signInParticipants(stage: Scenario, { unitId, sessionId, seats }: Unit) {
  const experts = await Promise.all(seats.map(({ accountId }) => signInPostHolder(stage, 'EXPERT', accountId)))
  const [chair = expect.unreachable('no panel')] = experts
  return { unitId, at: { organisationId, sessionId }, chair, experts, secretary: await signInPostHolder(stage, 'BRANCH_SECRETARY', unitId) }
}
type Participants = Awaited<ReturnType<typeof signInParticipants>>

/** Joins the panel and the secretary to the video room without browsers, and waits until each receives audio and video from all others. */
async function joinWithoutBrowser(stage: Scenario, { at, experts, secretary }: Participants) {
  const join = async (person: Person) =>
    joinAsLightClient(stage.faces.url, (await (await joinTestRoom(person, at.sessionId)).do(getGrant)).grant)
  const clients = await Promise.all([...experts, secretary].map(join))
  const others = () => clients.map(({ received }) => [...received.values()].filter(({ sound, picture }) => sound > 0 && picture > 0).length)
  await expect.poll(others).toEqual(clients.map(() => experts.length))
  return clients
}

/**
 * Ends the session, submits all marks and settles them.
 * @param n the session's index, used to vary the marks
 */
async function finishSession({ at, chair, experts }: Participants, n: number): Promise<void> {
  await takeSessionStep(chair, at, 'END')
  for (const [place, expert] of experts.entries())
    await giveAllMarks(expert, at, (_code, line) => 9400 - 450 * (n % 5) - 130 * place + 75 * line)
  await settleMarks(experts, at)
}

/** Runs the first four sessions in parallel: one in two browser pages with cameras, and three with lightweight clients. */
async function runFirstSessions(
  stage: Scenario,
  office: Person,
  params: AssessmentParams,
  [live = expect.unreachable('no session'), ...beside]: Participants[],
) {
  for (const { chair, at } of beside) await takeSessionStep(chair, at, 'BEGIN')
  await checkMonitoringDesk(stage, office, params)
  // Lets the desk's call ring out, because its prompt would cover the chair's buttons.
  setClock(new Date(Date.now() + minute))
  const pages = await runLiveSession(stage, { ...live, office }, live.at, async () => {
    const clients = (await Promise.all(beside.map((session) => joinWithoutBrowser(stage, session)))).flat()
    await Promise.all(clients.map((client) => client.leave()))
  })
  await Promise.all(Object.values(pages).map((page) => page.context().close()))
  const recorded = async () => (await live.chair.call(getRoomRecord, { params: { roomId: live.at.sessionId } })).recordings.length
  await expect.poll(recorded).toBeGreaterThan(0)
  return beside
}

test('the highway bureau assesses its 16 prefectures in one working day', { timeout: 1_800_000 }, async () => {
  const stage = await createScenario()
  onTestFinished(() => stage.close())
  const year = Number(stage.today().slice(0, 4))
  // A year has no data to assess until its first quarter has ended.
  if (stage.today() < `${year}-04-20`) await stage.passTo(`${year}-04-20`)
  const signedIn = () => stage.named('赵建军', 'COMMITTEE_ADMIN')
  const secretaryOf = (unitId: string) => signInPostHolder(stage, 'BRANCH_SECRETARY', unitId)
  const params = await draftAndPublishScheme(stage, { office: await signedIn(), secretaryOf }, organisationId)
  const { day, units } = await drawAndSchedule(stage, await signedIn(), params)
  expect(new Set(units.map(({ panel }) => panel)).size).toBe(6)
  expect(units.map(({ announced }) => dayOf(new Date(announced?.start ?? '')))).toEqual(Array.from({ length: 16 }, () => day))

  await stage.passTo(day)
  const times = [...Map.groupBy(units, ({ announced }) => Date.parse(announced?.start ?? ''))].toSorted(([a], [b]) => a - b)
  let first: Participants | undefined
  for (const [n, [begins, together]] of times.entries()) {
    setClock(new Date(begins + (n === 0 ? 7 * minute : 0)))
    const sessions = await Promise.all(together.map((unit) => signInParticipants(stage, unit)))
    first ??= sessions[0]
    if (n === 0) expect(sessions).toHaveLength(4)
    else for (const { chair, at } of sessions) await takeSessionStep(chair, at, 'BEGIN')
    const running = n === 0 ? await runFirstSessions(stage, await signedIn(), params, sessions) : sessions
    setClock(new Date(begins + 90 * minute))
    for (const [room, session] of running.entries()) await finishSession(session, 4 * n + room)
  }
  expect(stage.today()).toBe(day)
  const office = await signedIn()
  const { hours } = await readPanels(office, params)
  expect(hours).toMatchObject({ scheduled: { days: 1, hours: 120 }, held: { days: 1 }, former: [{ days: 11 }, { days: 4 }] })

  const { unitId, experts } = first ?? expect.unreachable('no session')
  const secretary = await secretaryOf(unitId)
  const reviewer = await stage.signIn('COMMITTEE_ADMIN', await stage.nodeOf(organisationId), { name: '傅立群' })
  await sendResultsAndAppeal(stage, { office, reviewer, secretary, unitId }, params)
  const voters = await Promise.all(experts.map(({ accountId }) => signInPostHolder(stage, 'MEMBER', accountId)))
  await runAppraisal(stage, { office, secretary, voters }, params, year)
  await closeAssessmentYear(stage, office, params, secretaryOf)
})
