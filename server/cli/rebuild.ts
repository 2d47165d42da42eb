/** `npm run rebuild -- <projection>`: clears and rebuilds a projection. Without a name, lists the projections and their lag. */
import { createHookRegistry, projectionLag, openPool, readConfig, rebuildProjection, withHooks } from '#platform'
import { loadZone } from '../zoneModules.ts'
import { exitWithFailure } from '../describeFailure.ts'
import { useExistingDatabase } from '../postgres.ts'
import { assertZone } from '../zone.ts'

const config = readConfig(process.env)
const database = await useExistingDatabase(config).catch(exitWithFailure)
const { modules } = await loadZone(config.zone)
const pool = withHooks(openPool(database.url, 'jobs', 2, 3_600_000), createHookRegistry(modules))
const projections = modules.flatMap((module) => module.projections ?? [])
const name = process.argv[2]
const projection = projections.find((p) => p.name === name || p.formerNames?.includes(name ?? ''))
try {
  await assertZone(database.url, config.zone)
  if (projection !== undefined) {
    const startedAt = performance.now()
    await rebuildProjection(pool, projection)
    console.log(`✓ ${projection.name} 已重建 / rebuilt (${((performance.now() - startedAt) / 1000).toFixed(1)} s)`)
  } else {
    if (name !== undefined) console.log(`没有名为 ${name} 的投影 / unknown projection`)
    for (const known of projections)
      console.log(`  ${known.name}  落后 ${(await projectionLag(pool, known.name)).toFixed(1)} 秒 / s behind`)
    process.exitCode = name === undefined ? 0 : 1
  }
} finally {
  await pool.end()
  await database.stop()
}
