/**
 * `npm run keys`: what each key is for and which numbers there are.
 *   -- change <purpose>         a new key is in use from now on; running processes read it within seconds, and what the old one sealed is sealed anew
 *   -- drop <purpose> <number>  takes a key away that nothing in the database needs any more; says first what ends with it
 */
import { existsSync } from 'node:fs'
import {
  createKeyFile,
  dataDirOf,
  defaultKeyFile,
  findKeyFile,
  keyFileOf,
  type KeyFile,
  listRowsWithOldKeys,
  newKey,
  openPool,
  platformTables,
  type Purpose,
  purposes,
  readConfig,
  readKeys,
  Secrets,
  transact,
  writeKeys,
} from '#platform'
import { loadZone } from '../zoneModules.ts'
import { useDatabase } from '../postgres.ts'
import { assertZone } from '../zone.ts'

const dataDir = dataDirOf(process.env)
const isNewProduction = process.env['NODE_ENV'] === 'production' && !existsSync(keyFileOf(undefined, dataDir))
const named = findKeyFile(process.env) ?? (isNewProduction ? defaultKeyFile(dataDir) : undefined)
const path = keyFileOf(named, dataDir)
const [command, purpose = '', number = '', sure] = process.argv.slice(2)

/** What ends with an old key though no row in the database bears it. */
const endsWith: Partial<Record<Purpose, string>> = {
  find: '换钥前登录的人要重新登录，换钥前的日历订阅会停 / whoever signed in before the change signs in again, and calendar subscriptions from before end',
  sign: '审计见证方若还不认得新密钥，见证就会停：先看审计页是否“见证方在线” / witnessing stops if the witness does not know the new key yet: see first that the audit page says it answers',
  certifier: '旧根密钥认证过的活动证不再有效 / passes that the old root certified are good no more',
  certificate:
    '旧密钥签的证照验不过了，持证人要重新下载或打印 / certificates that the old key signed verify no more; their holders fetch or print them again',
  package: '还在路上、封给旧密钥的包裹打不开了 / packages on their way that were sealed to the old key cannot be opened',
  receipt: '旧密钥签的回执不再认 / receipts that the old key signed are not believed any more',
  push: '用旧密钥订阅的浏览器收不到推送 / browsers that subscribed with the old key get no more messages',
}

const numbersOf = (keys: Record<string, string>) =>
  Object.keys(keys)
    .map(Number)
    .toSorted((a, b) => a - b)

function isPurpose(name: string): name is Purpose {
  if (name in purposes) return true
  throw new Error(`没有用途 ${name}，请从这些中选 / choose one of: ${Object.keys(purposes).join(', ')}`)
}

function list(keys: KeyFile): void {
  for (const [name, what] of Object.entries(purposes))
    console.log(`${name.padEnd(10)} ${numbersOf(keys[name as Purpose]).join(', ')}  ${what}`)
}

/** Refuses while something in the database bears the key. Other purposes leave nothing there; whoever drops their keys ends what they signed. */
async function refuseNeeded(keys: KeyFile): Promise<void> {
  if (purpose !== 'seal' && purpose !== 'find') return
  const config = readConfig(process.env)
  const place = await useDatabase(config)
  const pool = openPool(place.url, 'jobs', 1, 3_600_000)
  try {
    // As the other zone it would overlook tables, and drop a key that they need.
    await assertZone(place.url, config.zone)
    const { modules } = await loadZone(config.zone)
    const tables = [...platformTables, ...modules.flatMap((module) => module.tables)]
    const old = await transact(pool, (ctx) => listRowsWithOldKeys(ctx, new Secrets(keys), tables))
    if (old.length === 0) return
    const where = old.map(({ column, rows }) => `${column}: ${rows}`).join(', ')
    throw new Error(
      `还有内容用旧密钥，平台运行时会自动换完，请稍后再试 / still under an older key; the running platform renews them, try again later: ${where}`,
    )
  } finally {
    await pool.end()
    await place.stop()
  }
}

try {
  if (command !== 'drop' && !existsSync(path)) {
    createKeyFile(path)
    console.log(`✓ 已生成新的密钥文件 ${path}，只能用于新安装 / created a new key file, which only suits a new installation`)
  }
  if (command === 'change' && isPurpose(purpose)) {
    const keys = readKeys(named, dataDir)
    const next = Math.max(...numbersOf(keys[purpose])) + 1
    if (next > 255) throw new Error('编号已用完：先删去旧密钥 / no number is left: drop old keys first')
    writeKeys(path, { ...keys, [purpose]: { ...keys[purpose], [next]: newKey() } })
    console.log(`✓ ${purpose}: 第 ${next} 号密钥已启用 / key ${next} is in use`)
  } else if (command === 'drop' && isPurpose(purpose)) {
    const keys = readKeys(named, dataDir)
    const { [number]: dropped, ...left } = keys[purpose]
    if (dropped === undefined || Object.keys(left).length === 0 || Number(number) === Math.max(...numbersOf(keys[purpose])))
      throw new Error(
        `只能删去已被替换的密钥 / only a key that another has replaced can be dropped: ${numbersOf(keys[purpose]).join(', ')}`,
      )
    await refuseNeeded(keys)
    const ends = endsWith[purpose]
    if (ends !== undefined && sure !== 'yes')
      throw new Error(`${ends}\n仍要删除，请在命令末尾加 yes / to drop it all the same, add yes at the end`)
    writeKeys(path, { ...keys, [purpose]: left })
    console.log(`✓ ${purpose}: 第 ${number} 号密钥已删除 / key ${number} is dropped`)
  } else if (command === undefined) list(readKeys(named, dataDir))
  else throw new Error('npm run keys [-- change <purpose> | drop <purpose> <number> [yes]]')
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
