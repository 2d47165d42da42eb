/**
 * The highway bureau's year-end assessment (story 3): the scheme, six panels, sixteen sessions in one working day, results, an appeal, a
 * rectification, the secretaries' reports and the archive. The steps are in assessment/. The clock advances between sessions.
 */
import { expect, onTestFinished, test } from 'vitest'
import { getGrant, getRoomRecord } from '#contract/core/rooms'
import { demoId } from '#modules/directory/organisations'
import { setClock } from '#platform'
import { dayOf } from '#rules'
import { joinLightly } from '../../server/test/lightClient.ts'
import { type OfAssessment, readPanels } from '../../server/test/panels.ts'
import type { Person } from '../../server/test/person.ts'
import { enter } from '../../server/test/rooms.ts'
import { giveAllMarks, settleMarks, takeSessionStep } from '../../server/test/session.ts'
import { appraise } from './assessment/appraisal.ts'
import { drawAndSchedule, holderOf, watchDesk } from './assessment/panels.ts'
import { closeYear, tellResults } from './assessment/results.ts'
import { makeScheme } from './assessment/scheme.ts'
import { holdLive } from './assessment/session.ts'
import { openStage, type Stage } from './life/stage.ts'

const organisationId = demoId('highways')
const minute = 60_000

type Unit = Awaited<ReturnType<typeof readPanels>>['units'][number]

/** Signs in the participants of a session. */
async function castOf(stage: Stage, { unitId, sessionId, seats }: Unit) {
  const experts = await Promise.all(seats.map(({ accountId }) => holderOf(stage, 'EXPERT', accountId)))
  const [chair = expect.unreachable('no panel')] = experts
  return { unitId, at: { organisationId, sessionId }, chair, experts, secretary: await holderOf(stage, 'BRANCH_SECRETARY', unitId) }
}
type Cast = Awaited<ReturnType<typeof castOf>>

/** Joins the panel and the secretary to the video room without browsers, and waits until each receives audio and video from all others. */
async function sitLightly(stage: Stage, { at, experts, secretary }: Cast) {
  const join = async (person: Person) => joinLightly(stage.faces.url, (await (await enter(person, at.sessionId)).do(getGrant)).grant)
  const clients = await Promise.all([...experts, secretary].map(join))
  const others = () => clients.map(({ received }) => [...received.values()].filter(({ sound, picture }) => sound > 0 && picture > 0).length)
  await expect.poll(others).toEqual(clients.map(() => experts.length))
  return clients
}

/**
 * Ends the session, submits all marks and settles them.
 * @param n the session's index, used to vary the marks
 */
async function finish({ at, chair, experts }: Cast, n: number): Promise<void> {
  await takeSessionStep(chair, at, 'END')
  for (const [place, expert] of experts.entries())
    await giveAllMarks(expert, at, (_code, line) => 9400 - 450 * (n % 5) - 130 * place + 75 * line)
  await settleMarks(experts, at)
}

/** Runs the first four sessions in parallel: one in two browser pages with cameras, and three with lightweight clients. */
async function holdFirst(stage: Stage, office: Person, params: OfAssessment, [live = expect.unreachable('no session'), ...beside]: Cast[]) {
  for (const { chair, at } of beside) await takeSessionStep(chair, at, 'BEGIN')
  await watchDesk(stage, office, params)
  const pages = await holdLive(stage, { ...live, office }, live.at, async () => {
    const clients = (await Promise.all(beside.map((cast) => sitLightly(stage, cast)))).flat()
    await Promise.all(clients.map((client) => client.leave()))
  })
  await Promise.all(Object.values(pages).map((page) => page.context().close()))
  const recorded = async () => (await live.chair.call(getRoomRecord, { params: { roomId: live.at.sessionId } })).recordings.length
  await expect.poll(recorded).toBeGreaterThan(0)
  return beside
}

test('the highway bureau assesses its 16 prefectures in one working day', { timeout: 900_000 }, async () => {
  const stage = await openStage({ cameras: true })
  onTestFinished(() => stage.close())
  const year = Number(stage.today().slice(0, 4))
  // A year has no data to assess until its first quarter has ended.
  if (stage.today() < `${year}-04-20`) await stage.passTo(`${year}-04-20`)
  const signedIn = () => stage.named('赵建军', 'COMMITTEE_ADMIN')
  const secretaryOf = (unitId: string) => holderOf(stage, 'BRANCH_SECRETARY', unitId)
  const params = await makeScheme(stage, { office: await signedIn(), secretaryOf }, organisationId)
  const { day, units } = await drawAndSchedule(stage, await signedIn(), params)
  expect(new Set(units.map(({ panel }) => panel)).size).toBe(6)
  expect(units.map(({ announced }) => dayOf(new Date(announced?.start ?? '')))).toEqual(Array.from({ length: 16 }, () => day))

  await stage.passTo(day)
  const times = [...Map.groupBy(units, ({ announced }) => Date.parse(announced?.start ?? ''))].toSorted(([a], [b]) => a - b)
  let first: Cast | undefined
  for (const [n, [begins, together]] of times.entries()) {
    setClock(new Date(begins + (n === 0 ? 7 * minute : 0)))
    const casts = await Promise.all(together.map((unit) => castOf(stage, unit)))
    first ??= casts[0]
    if (n === 0) expect(casts).toHaveLength(4)
    else for (const { chair, at } of casts) await takeSessionStep(chair, at, 'BEGIN')
    const running = n === 0 ? await holdFirst(stage, await signedIn(), params, casts) : casts
    setClock(new Date(begins + 90 * minute))
    for (const [room, cast] of running.entries()) await finish(cast, 4 * n + room)
  }
  expect(stage.today()).toBe(day)
  const office = await signedIn()
  const { hours } = await readPanels(office, params)
  expect(hours).toMatchObject({ scheduled: { days: 1, hours: 120 }, held: { days: 1 }, former: [{ days: 11 }, { days: 4 }] })

  const { unitId, experts } = first ?? expect.unreachable('no session')
  const secretary = await secretaryOf(unitId)
  const reviewer = await stage.signIn('COMMITTEE_ADMIN', await stage.nodeOf(organisationId), { name: '傅立群' })
  await tellResults(stage, { office, reviewer, secretary, unitId }, params)
  const voters = await Promise.all(experts.map(({ accountId }) => holderOf(stage, 'MEMBER', accountId)))
  await appraise(stage, { office, secretary, voters }, params, year)
  await closeYear(stage, office, params, secretaryOf)
})
