/** A real server on an empty database, with a county's two administrators signed in. */
import { randomUUID } from 'node:crypto'
import { agencies } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { addOrganisations, pathUnder } from '#modules/directory/organisations'
import { type App, keyFileOf, readConfig, readKeys, sessionCookie, transact } from '#platform'
import { dayOf } from '#rules'
import { openYigongli } from '../server/open.ts'
import { type BenchEnvironment, createBenchEnvironment } from './environment.ts'
import { topName } from './importWorkbooks.ts'
import { type RunningServer, startServer } from './server.ts'

export type Headers = Record<string, string>

export interface Installation {
  server: RunningServer
  topId: string
  environment: BenchEnvironment
  importer: Headers
  approver: Headers
}

/** Opens the app in this process, on the benchmark's database. */
export function openApp({ dataDir, url }: Pick<BenchEnvironment, 'dataDir' | 'url'>): Promise<App> {
  const environment = { DATA_DIR: dataDir, MEMORY_DIR: dataDir, KEY_FILE: keyFileOf(undefined, dataDir), DATABASE_URL: url, DEMO: '0' }
  return openYigongli(readConfig({ ...environment, LOG_LEVEL: 'error' }), url)
}

/** Creates what the set-up wizard creates: the top organisation and its two administrators, signed in. */
async function setUp(environment: BenchEnvironment): Promise<Omit<Installation, 'server' | 'environment'>> {
  readKeys(undefined, environment.dataDir)
  const app = await openApp(environment)
  const { identity } = app.services
  const topId = randomUUID()
  return transact(app.jobsPool, async (ctx) => {
    await putAreas(ctx)
    const names = { nameFull: '中共金平县委员会', name: topName, shortName: topName }
    const place = { parentId: null, path: pathUnder('', topId), county: '532530', areaCode: '532530000000' }
    const sort = { kind: 'LOCAL_COMMITTEE', sector: 'GOV', unitSituation: 'SAME_AS_SUPERIOR' } as const
    await addOrganisations(ctx, [{ id: topId, ...names, ...place, ...sort, units: [], establishedOn: '1954-01-01' }])
    await agencies.seed?.(ctx, app.services)
    async function signIn(role: 'ORG_DEPARTMENT' | 'SECURITY_ADMIN', name: string, phone: string): Promise<Headers> {
      const [postId, deviceId] = [randomUUID(), randomUUID()]
      const accountId = await identity.ensureAccount(ctx, { id: randomUUID(), name, phone, subjectId: null })
      await identity.putPost(ctx, { id: postId, accountId, role, nodeId: topId, from: dayOf(ctx.now), until: null, grantedBy: null })
      const token = await identity.openSession(ctx, accountId, deviceId, 'bench')
      return { cookie: `${sessionCookie}=${token}`, 'x-device-id': deviceId, 'x-post': postId }
    }
    const importer = await signIn('ORG_DEPARTMENT', '杨志强', '19900000001')
    return { topId, importer, approver: await signIn('SECURITY_ADMIN', '白云芬', '19900000002') }
  }).finally(() => app.close())
}

/** @param dist the built pages; default: empty ones */
export async function withInstallation<T>(work: (installation: Installation) => Promise<T>, dist?: string): Promise<T> {
  const environment = await createBenchEnvironment()
  try {
    const people = await setUp(environment)
    const server = await startServer(environment.dataDir, environment.url, { dist })
    return await work({ ...people, server, environment }).finally(() => server.stop())
  } finally {
    await environment.close()
  }
}
