/** `npm run reset`: deletes the demo and its database; the next start recreates them. `-- --zones` resets the two-zone demo. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { dataDirOf } from '#platform'
import { productionMarker } from './install.ts'
import { intranetDemoFolder } from '../secondDemo.ts'
import { removeDatabase } from '../postgres.ts'
import { foldersOfZones } from '../zones.ts'

try {
  for (const dataDir of process.argv[2] === '--zones' ? Object.values(foldersOfZones(process.env)) : [dataDirOf(process.env)]) {
    const marker = productionMarker(dataDir)
    if (existsSync(marker))
      throw new Error(
        `${dataDir} 里是正式数据，未删除。确需全部清空，请先手工删除 ${marker} / holds real data and was kept; to erase it all, delete ${marker} first`,
      )
    // Its database files may lie outside the data folder.
    if (existsSync(join(intranetDemoFolder(dataDir), 'postgres.password'))) await removeDatabase(intranetDemoFolder(dataDir))
    const removed = await removeDatabase(dataDir)
    console.log(
      removed
        ? `已删除 ${dataDir}，下次 npm start 会重新建立演示数据 / removed; the next npm start recreates the demo`
        : `没有 ${dataDir}，无需删除 / nothing to delete`,
    )
  }
  if (process.env['DATABASE_URL'] !== undefined) {
    console.log('DATABASE_URL 指向的数据库没有改动 / the database named by DATABASE_URL was not touched')
  }
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
