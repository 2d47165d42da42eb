/** The data of the kill test and the cluster test. */
import { createHookRegistry, openPool, rebuildProjection, sql, transact, withHooks } from '#platform'
import { modules } from '../server/modules.ts'
import { addCallers } from './callers.ts'
import type { BenchEnvironment } from './environment.ts'
import { deleteUnusedVillages, buildProvince } from './province.ts'
import type { Branch, WorkloadData } from './workload.ts'

export interface WorkloadSize {
  branches: number
  members: number
  /** Running gatherings per branch. Each member can sign in once to each. */
  rounds: number
}

/** Builds a small province, with rollups and duties as after a first start. */
export async function prepareWorkload(
  environment: Pick<BenchEnvironment, 'url' | 'dataDir'>,
  { branches, members, rounds }: WorkloadSize,
): Promise<WorkloadData> {
  await buildProvince(environment.url, { branches, members, gatherings: 400 })
  await deleteUnusedVillages(environment.url)
  const { rows } = await addCallers(environment, { members, rounds })
  const pool = withHooks(openPool(environment.url, 'owner', 1, 600_000), createHookRegistry(modules))
  for (const projection of modules.flatMap(({ projections = [] }) => projections))
    if (projection.refills === true) await rebuildProjection(pool, projection)
  await pool.end()
  return {
    rounds,
    branches: await listBranches(environment.url),
    callers: rows.map(([organisationId = '', branch = '', memberId = '', token = '']) => ({
      organisationId,
      branch,
      memberId,
      token,
      device: memberId,
    })),
  }
}

async function listBranches(url: string): Promise<Branch[]> {
  const pool = openPool(url, 'owner', 1)
  const rows = await transact(pool, (ctx) =>
    ctx.query(sql<{ organisationId: string; role: string; token: string; device: string }>`
      select organisation_id as "organisationId", role, token, account_id as device from bench.leader where role in ('BRANCH_SECRETARY', 'RECORDER')`),
  )
  await pool.end()
  return [...Map.groupBy(rows, (row) => row.organisationId)].flatMap(([organisationId, leaders]) => {
    const secretary = leaders.find((leader) => leader.role === 'BRANCH_SECRETARY')
    const recorder = leaders.find((leader) => leader.role === 'RECORDER')
    return secretary === undefined || recorder === undefined ? [] : [{ organisationId, secretary, recorder }]
  })
}
