/** Demo history: a survey at each demo office, and in 金平县 the three templates and two collections, with replies. */
import { takeStep } from '#contract/core/cases'
import { isAgency, type Role } from '#contract/roles'
import { listAddressees } from '#modules/core/cases'
import { findPlaces } from '#modules/directory/agencies'
import { type DemoActor, demoId, getDemoActor } from '#modules/directory/organisations'
import { type Context, type RawBuilder, Scope, type Services, sql } from '#platform'
import { type Answers, type FormDesign, listFormTemplates } from '#procedures'
import { addDays, dayOf } from '#rules'
import { putAnonymousReply } from '../anonymousReplies.ts'
import { getOwnForm, publishForm, putForm } from '../forms.ts'
import { putReply } from '../replies.ts'
import { getMyForm, officerRoles } from '../respondents.ts'
import type { CollectionInput, FormWithVersions } from '../storage.ts'
import { premises, survey } from './designs.ts'

interface Demo {
  ctx: Context
  services: Services
}

const daysAgo = ({ ctx }: Demo, days: number): string => addDays(dayOf(ctx.now), -days)

/** @param condition SQL condition on post `p` and account `a` */
async function listActors({ ctx, services }: Demo, condition: RawBuilder<unknown>): Promise<DemoActor[]> {
  const posts = await ctx.query(sql<{ id: string; name: string; subjectId: string | null; nodeId: string; role: Role }>`
    select a.id, a.name, a.subject_id, p.node_id, p.role from platform.post p join platform.account a on a.id = p.account_id
    where p.until_day is null and ${condition} order by p.granted_at, a.name limit 100`)
  const actors: DemoActor[] = []
  for (const { nodeId, role, ...person } of posts)
    for (const node of await findPlaces(ctx, [nodeId])) actors.push(await getDemoActor(ctx, services, node, role, person))
  return actors
}

const publish = (demo: Demo, author: DemoActor, design: FormDesign, collection?: CollectionInput): Promise<FormWithVersions> =>
  author.run(daysAgo(demo, 6), async (past) => {
    const { node } = author
    const id = demoId('own form', node.id, design.title)
    await putForm(past, node, id, { design, revision: 0 })
    await publishForm(past, demo.services, node, id, { revision: 1, collection })
    return getOwnForm(past, node, id)
  })

/** @returns the id of the reply */
const reply = (demo: Demo, sender: DemoActor, formId: string, answers: Answers, days = 2): Promise<string> =>
  sender.run(daysAgo(demo, days), async (past) => {
    const id = demoId('form reply', formId, past.account.id, JSON.stringify(answers))
    const { prefilled, organisationId } = await getMyForm(past, demo.services, formId, null)
    await putReply(past, demo.services, id, { formId, version: 1, revision: 0, organisationId, answers: { ...prefilled, ...answers } })
    return id
  })

const decide = (actor: DemoActor, on: string, caseId: string, step: string, answers: Answers = {}): Promise<unknown> =>
  actor.call(on, takeStep, { caseId, entryId: demoId('form step', caseId, step) }, { step, answers, seen: 9 })

async function seedSurvey(demo: Demo, office: DemoActor): Promise<void> {
  const { node } = office
  const design = isAgency(node)
    ? survey('便民服务', 'ANYONE', '延时服务 上门办理 电话咨询 进度提醒')
    : node.kind === 'BRANCH'
      ? survey('主题党日', 'MEMBERS', '志愿服务 现场教学 技术培训 议事协商')
      : survey('党群服务', 'ANYONE', '政策宣讲 技能培训 文体活动 养老托幼')
  const { id, ticket } = await publish(demo, office, design)
  for (let n = 0; n < 7; n += 1) {
    const answers = {
      rating: n % 3 === 1 ? 'o1' : 'o0',
      wishes: [`o${n % 4}`, `o${n % 3}`],
      advice: ['希望周末也有安排。', '请多照顾不会用手机的老人。'][n],
    }
    await putAnonymousReply(demo.ctx, demo.services, id, { replyId: demoId('survey reply', id, `${n}`), ticket, version: 1, answers })
  }
}

/** The units of the guided tours have not answered, so that a visitor can. */
async function seedCollection(
  demo: Demo,
  [author, approver]: DemoActor[],
  level: CollectionInput['level'],
  tourIds: readonly string[],
): Promise<void> {
  if (author === undefined || approver === undefined) return
  const { ctx, services } = demo
  const collection = {
    why: '安排下一批阵地修缮补助。',
    level,
    every: 'ONCE',
    firstOn: daysAgo(demo, -14),
    until: daysAgo(demo, -30),
    minutes: 10,
  } as const
  const design = level === 'BRANCH' ? { ...premises, title: '村民小组活动室修缮需求摸底' } : premises
  const { id, versions } = await publish(demo, author, design, collection)
  await decide(approver, daysAgo(demo, 5), versions[0]?.requestId ?? '', 'agree')
  const unitIds = (await listAddressees(ctx, author.node, collection)).map((unit) => unit.id).filter((unitId) => !tourIds.includes(unitId))
  for (const [n, unit] of (await findPlaces(ctx, unitIds.slice(1, 13))).entries()) {
    const sender = await getDemoActor(ctx, services, unit, level === 'BRANCH' ? 'BRANCH_SECRETARY' : 'COMMITTEE_ADMIN')
    const damage = [1, 0, 1, 2, 0][n % 5] ?? 0
    await reply(
      demo,
      sender,
      id,
      { condition: `o${damage}`, repairs: [{ part: `o${n % 4}`, cost: damage ** 3 * (3200 + 450 * n) }] },
      1 + (n % 4),
    )
  }
}

async function seedTemplates(demo: Demo, county: DemoActor, town: DemoActor): Promise<void> {
  const templates = listFormTemplates()
  const inTown = sql`p.node_id in (select id from organisations.organisation where ${new Scope(town.node.path).covers(sql`path`)})`
  const members = await listActors(demo, sql`p.role = 'MEMBER' and ${inTown} and a.name not in (select name from identity.demo_person)`)
  const signUp = await publish(demo, county, { ...templates.signUp, title: '巡河护河志愿活动报名' })
  for (const [n, member] of members.slice(0, 9).entries())
    await reply(demo, member, signUp.id, {
      sessions: [n % 3 === 0 ? 'afternoon' : 'morning'],
      transport: n % 2 === 0 ? 'bus' : 'own',
      stop: '村委会门口',
      companions: n % 3,
    })
  const hardship = await publish(demo, county, templates.hardship)
  for (const member of members.slice(-1))
    await reply(demo, member, hardship.id, {
      cause: 'disaster',
      details: '大风掀翻圈舍屋顶，两亩香蕉倒伏，修复资金不足。',
      needs: ['money'],
      amount: 3000,
    })
  const request = await publish(demo, county, templates.request)
  const [secretary] = await listActors(
    demo,
    sql`p.role = 'BRANCH_SECRETARY' and ${inTown} and a.name in (select name from identity.demo_person)`,
  )
  if (secretary === undefined) return
  const matters = [
    { subject: '关于更换活动室桌椅的请示', category: 'funds', amount: 4800, content: '活动室桌椅已使用十二年，多处损坏，拟更换20套。' },
    { subject: '关于赴邻村学习草果种植的请示', category: 'activity', content: '拟组织党员和种植户15人现场学习，当天往返。' },
    { subject: '关于增设党务公开栏的请示', category: 'premises', content: '两个村民小组距村委会较远，拟各增设公开栏一处。' },
  ]
  for (const [n, answers] of matters.entries()) {
    const id = await reply(demo, secretary, request.id, answers, 4 - n)
    if (n < 2) await decide(town, daysAgo(demo, 2), id, 'approve1', { opinion: '情况属实，同意上报。' })
    if (n < 1) await decide(county, daysAgo(demo, 1), id, 'approve2', { opinion: '同意，从党建工作经费中列支。' })
  }
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const demo = { ctx, services }
  const officers = await listActors(demo, sql`p.role = any(${officerRoles}::text[]) and a.name in (select name from identity.demo_person)`)
  const byOffice = Map.groupBy(officers, ({ node }) => node.id)
  for (const [officer] of byOffice.values()) if (officer !== undefined) await seedSurvey(demo, officer)
  const [county = [], town = []] = ['532530000000', '532530102000'].map((area) => byOffice.get(demoId('committee', area)))
  await seedCollection(demo, county, 'TOWNSHIP', [...byOffice.keys()])
  await seedCollection(demo, town, 'BRANCH', [...byOffice.keys()])
  if (county[0] !== undefined && town[0] !== undefined) await seedTemplates(demo, county[0], town[0])
}
