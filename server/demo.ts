/**
 * Is this house the demo? The seed leaves its people in the database, and that decides, never a guess from the environment: codes that are shown on
 * the page must not open a real person's account, and a real gateway must not serve invented people.
 */
import { type Config, openPool, sql, transact } from '#platform'

const refuse = (zh: string, en: string) => new Error(`${zh}\n${en}`)

/**
 * @param url a migrated database
 * @returns true also for an empty database in which the demo is to be put
 * @throws Error when the settings and the database contradict each other
 */
export async function isDemo(url: string, { demo: wanted, databaseUrl, smsUrl, production }: Config): Promise<boolean> {
  const pool = openPool(url, 'jobs', 1)
  const look = sql<{ marked: boolean; used: boolean }>`
    select exists (select from identity.demo_person) as marked, 
      exists (select from organisations.organisation) or exists (select from setup.installation where in_progress) as used`
  const { marked, used } = await transact(pool, (ctx) => ctx.get(look), { reads: true }).finally(() => pool.end())
  if (marked) {
    const isReal = wanted === false || smsUrl !== undefined || (production && wanted !== true)
    if (!isReal) return true
    throw refuse(
      '这个数据库里是演示数据：虚构的人用页面上显示的验证码就能登录，不能作为正式平台启动。请先用 npm run reset 删除演示数据，或用 DATA_DIR、DATABASE_URL 指定空的目录或数据库，再运行 npm run setup。',
      'This database holds the demo: its invented people sign in with codes that the page shows. It does not start as a real platform; remove the demo with npm run reset, or name an empty DATA_DIR or DATABASE_URL, and run npm run setup.',
    )
  }
  if (!used) return wanted ?? (databaseUrl === undefined && !production)
  if (wanted !== true) return false
  throw refuse(
    '这个数据库里是正式数据，不能用 DEMO=1 打开演示。请去掉 DEMO，或换一个空的数据库。',
    'This database holds real records; DEMO=1 cannot open the demo on it. Remove DEMO, or name an empty database.',
  )
}
