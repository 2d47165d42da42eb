/**
 * Detects demo mode from the demo users in the database, not from the environment alone. Sign-in codes shown on the page must never open a
 * real account, and a real SMS gateway must never send to demo users.
 */
import { type Config, openPool, sql, transact } from '#platform'

const bilingualError = (zh: string, en: string) => new Error(`${zh}\n${en}`)

/**
 * Returns true for a demo database, or an empty one that should be seeded with the demo.
 * @param url a migrated database
 * @throws Error if the settings contradict the database
 */
export async function isDemo(url: string, { demo: demoSetting, databaseUrl, smsUrl, production }: Config): Promise<boolean> {
  const pool = openPool(url, 'jobs', 1)
  const query = sql<{ marked: boolean; used: boolean }>`
    select exists (select from identity.demo_person) as marked, 
      exists (select from organisations.organisation) or exists (select from setup.installation where in_progress) as used`
  const { marked, used } = await transact(pool, (ctx) => ctx.get(query), { reads: true }).finally(() => pool.end())
  if (marked) {
    const isReal = demoSetting === false || smsUrl !== undefined || (production && demoSetting !== true)
    if (!isReal) return true
    throw bilingualError(
      '该数据库含演示数据，演示账号可凭页面显示的验证码登录，不能作为正式平台启动。请先运行 npm run reset 删除演示数据，或通过 DATA_DIR、DATABASE_URL 指定空目录或空数据库，再运行 npm run setup。',
      'This database holds the demo: its fictional users sign in with codes shown on the page, so it cannot be used for a real platform. Remove the demo with npm run reset, or set an empty DATA_DIR or DATABASE_URL, and run npm run setup.',
    )
  }
  if (!used) return demoSetting ?? (databaseUrl === undefined && !production)
  if (demoSetting !== true) return false
  throw bilingualError(
    '该数据库含正式数据，不能以 DEMO=1 启动。请移除 DEMO，或改用空数据库。',
    'This database holds real records; DEMO=1 cannot open the demo on it. Remove DEMO, or name an empty database.',
  )
}
