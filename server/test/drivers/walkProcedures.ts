/**
 * Walks every procedure from its opening to its end, and appoints only the posts that the staffing check names. Forms are not filled in and
 * no case is stored. Who can take each step is decided by the real routing and the posts in the database.
 */
import { randomUUID } from 'node:crypto'
import { holds, type Role } from '#contract/roles'
import {
  type CaseDetail,
  type EntryRow,
  listOwnerSides,
  resolveOffices,
  toCaseHistory,
  findEligibleOffice,
  listBarredIds,
  toContributors,
  listRequiredSteps,
} from '#modules/core/cases'
import { listShortages } from '#modules/core/staffing'
import { agencies, findStandIn } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { type Context, type Node, type Services, sql } from '#platform'
import {
  type CompiledCondition,
  getAwaitedSteps,
  isOffice,
  isOfOrganisation,
  list,
  permissionOf,
  type Procedure,
  waysOf,
} from '#procedures'
import { procedures } from '#procedures/definitions'
import { dayOf } from '#rules'
import type { TestApp } from '#test-app'

type Definition = Procedure<CompiledCondition>

interface Walk {
  code: string
  isFinished: boolean
  /** Steps that no person could take although no post was reported missing. */
  silentSteps: string[]
  appointed: string[]
}

/** Finds the longest route to a successful end that visits no state twice, ignoring conditions. */
function findLongestRoute(defined: Definition, state: string, seen: string[] = []): { step: string; state: string }[] | undefined {
  const { end } = defined.states[state] ?? {}
  if (end !== undefined) return end === 'done' ? [] : undefined
  const exits = Object.entries(defined.steps).filter(([, { from }]) => list(from).includes(state))
  const stepTo = new Map(
    [...exits, ...getAwaitedSteps(defined, state).toReversed()].flatMap(([name, step]) =>
      waysOf(step, state).map((to) => [to, name] as const),
    ),
  )
  const routes = [...stepTo].flatMap(([to, step]) => {
    const rest = to === state || seen.includes(to) ? undefined : findLongestRoute(defined, to, [...seen, state])
    return rest === undefined ? [] : [[{ step, state: to }, ...rest]]
  })
  return routes.toSorted((a, b) => b.length - a.length)[0]
}

/** Finds the account that would get a step: null if the side needs no post, undefined if there is none. */
async function findActor(ctx: Context, detail: CaseDetail, step: string, sideName: string): Promise<string | null | undefined> {
  const [side, usual] = [detail.defined.sides[sideName], detail.offices.get(sideName)]
  if (!isOffice(side) || usual === undefined) return null
  const barred = listBarredIds(detail, [step])
  const standIn = isOfOrganisation(detail.defined) ? undefined : await findStandIn(ctx, usual, permissionOf(side), toContributors(barred))
  const office = standIn ?? (await findEligibleOffice(ctx, detail, sideName, barred))
  const posts = await ctx.query(
    sql<{ accountId: string; role: Role }>`select account_id, role from platform.post where node_id = ${office?.id}`,
  )
  return posts.find(({ accountId, role }) => holds(role, permissionOf(side), true) && !barred.includes(accountId))?.accountId
}

async function walk(ctx: Context, { identity }: Services, defined: Definition, branch: Node, areaCode: string): Promise<Walk> {
  // Selected records, such as a class or a hall, belong to the branch's committee.
  const chosen = { entryId: randomUUID(), name: '', organisationId: branch.parentId }
  const answers = Object.fromEntries(listOwnerSides(defined).map(([, field]) => [field, chosen]))
  const offices = await resolveOffices(ctx, defined, { areaCode, organisationId: branch.id }, answers)
  const start = defined.opens.state
  const route = findLongestRoute(defined, start)
  const result: Walk = { code: defined.code, isFinished: route !== undefined, silentSteps: [], appointed: [] }
  const entry = { id: '', side: '', nodeId: branch.id, byName: null, on: dayOf(ctx.now), at: ctx.now.toISOString(), answers: {} }
  const rows: EntryRow[] = [{ ...entry, step: 'open', state: start, accountId: randomUUID() }]
  for (const { step, state } of route ?? []) {
    const life = { ...toCaseHistory(defined, rows, branch.county), answers }
    const detail = { defined, rows, life, offices, applicantId: null, closedOn: null } as unknown as CaseDetail
    for (const { place, role, missing } of await listShortages(ctx, listRequiredSteps(detail)))
      for (let n = 0; n < missing; n++) {
        const phone = String(19_900_001_000 + result.appointed.push(`${place.name} ${role}`))
        const accountId = await identity.ensureAccount(ctx, { id: randomUUID(), name: phone, phone, subjectId: null })
        await identity.putPost(ctx, { accountId, role, nodeId: place.id })
      }
    const actors = await Promise.all(list(defined.steps[step]?.by ?? []).map((side) => findActor(ctx, detail, step, side)))
    const accountId = actors.find((actor) => actor !== undefined)
    if (accountId === undefined && defined.steps[step]?.anytime !== true) result.silentSteps.push(`${defined.code}.${step}`)
    rows.push({ ...entry, step, state, accountId: accountId ?? null })
  }
  return result
}

/** Seeds the county's agencies and walks each procedure at a branch. Every walk starts with the same staff. */
export async function walkEveryProcedure(testApp: TestApp, branch: Node): Promise<Walk[]> {
  const { services } = testApp.app
  const village = await testApp.inside(async (ctx) => {
    await putAreas(ctx, [branch.county], branch.county.slice(0, 2))
    await agencies.seed?.(ctx, services)
    return ctx.get(
      sql<{ code: string }>`select min(code) as code from areas.area where starts_with(code, ${branch.county}) and code not like '%000'`,
    )
  })
  const walks: Walk[] = []
  for (const defined of procedures)
    await testApp.inside(async (ctx) => {
      await ctx.query(sql`savepoint staff`)
      walks.push(await walk(ctx, services, defined, branch, village.code))
      await ctx.query(sql`rollback to savepoint staff`)
    })
  return walks
}
