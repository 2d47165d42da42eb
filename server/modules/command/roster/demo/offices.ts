/** Demo rosters of the demo users' other offices, drawn from their staff. */
import { demoCounty, demoId } from '#modules/directory/organisations'
import { demoPersonName, listDemoWorkplaces } from '#modules/directory/registers'
import type { Context, Node, Services } from '#platform'
import { dayOf } from '#rules'
import type { Rotation } from '../rotation.ts'
import { listStaffPosts } from '../shifts.ts'

export type DemoRoster = [unitId: string, pattern: Rotation['pattern'], officers: string[], leaders: string[], phone: string]

async function listStaffNames(ctx: Context, offices: readonly Node[]): Promise<{ id: string; names: string[] }[]> {
  const ids = offices.map(({ id }) => id)
  const posts = Map.groupBy(await listStaffPosts(ctx, ids, dayOf(ctx.now)), ({ unitId }) => unitId)
  return ids.map((id) => ({ id, names: [...new Set(posts.get(id)?.map(({ name }) => name))] }))
}

/** Adds a second officer to each agency of the demo's county that has only one, so that they can take turns. */
export async function addSecondOfficers(ctx: Context, { identity }: Services): Promise<void> {
  const agencies = (await listDemoWorkplaces(ctx)).agencies.filter(({ county }) => county === demoCounty)
  const understaffed = (await listStaffNames(ctx, agencies)).filter(({ names }) => names.length === 1)
  const people = understaffed.map(({ id }, n) => ({
    accountId: demoId('second officer', id),
    name: demoPersonName(700 + n),
    phone: `102${String(n).padStart(8, '0')}`,
    subjectId: null,
    postId: demoId('post', 'second officer', id),
    role: 'CASE_OFFICER' as const,
    nodeId: id,
    from: '2024-01-01',
  }))
  await identity.addPeople(ctx, people)
}

/** Several officers cover the whole day in turn. A single officer works days only, under leaders without an account. */
export async function listOfficeRosters(ctx: Context): Promise<DemoRoster[]> {
  const { agencies, committees, branches } = await listDemoWorkplaces(ctx)
  return (await listStaffNames(ctx, [...committees, ...branches, ...agencies])).flatMap(({ id, names }, n): DemoRoster[] => {
    const phone = `0870-0000${300 + n}`
    if (names.length > 1) return [[id, 'FULL', names, [...names.slice(-1), ...names.slice(0, -1)], phone]]
    return names.length === 0 ? [] : [[id, 'DAY', names, [demoPersonName(500 + n * 2), demoPersonName(501 + n * 2)], phone]]
  })
}
