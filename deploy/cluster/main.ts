/**
 * `npm run cluster` runs the demo on a cluster on this machine, and deletes it at Ctrl-C.
 * `npm run cluster -- --render SETTINGS FOLDER` writes the configurations for real machines (docs/cluster.md).
 */
import { appendFileSync, chmodSync, existsSync, mkdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseEnv } from 'node:util'
import { buildPages } from '../../server/build.ts'
import { describeFailure, exitWithFailure } from '../../server/describeFailure.ts'
import { LocalCluster } from './localCluster.ts'
import { renderCluster } from './render.ts'
import { generatePasswords, parseSettings } from './settings.ts'

const usage =
  '用法 / usage:\n  npm run cluster\n  npm run cluster -- --render SETTINGS FOLDER   (SETTINGS: a copy of deploy/cluster/cluster.env)'

/** npm runs scripts in the project's folder, but the user means the one in which they typed the command. */
const fromUserFolder = (path: string): string => resolve(process.env['INIT_CWD'] ?? '.', path)

function render(settingsFile: string, folder: string): void {
  if (!existsSync(settingsFile)) throw new Error(`找不到 / cannot find ${settingsFile}\n${usage}`)
  const given = parseEnv(readFileSync(settingsFile, 'utf8').replace(/^\uFEFF/, ''))
  const generated = generatePasswords(given)
  const settings = parseSettings({ ...given, ...generated })
  const lines = Object.entries(generated).map(([name, value]) => `${name}=${value}\n`)
  if (lines.length > 0) {
    chmodSync(settingsFile, 0o600)
    appendFileSync(settingsFile, `\n${lines.join('')}`)
    console.log(`已生成密码并写入 ${settingsFile}，请妥善保管 / passwords were generated and added to that file; keep it safe`)
  }
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  for (const [host, roles] of renderCluster(settings, folder)) console.log(`  ${join(folder, host)}  ${roles.join(', ')}`)
  console.log('请将各目录复制到对应机器，见 docs/cluster.md / copy each folder to its machine; see docs/cluster.md')
}

async function runDemo(): Promise<void> {
  const cluster = await LocalCluster.create(async () => ({ DEMO: '1', WEB_DIST: await buildPages() }))
  let closing: Promise<void> | undefined
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => void (closing ??= cluster.close().then(() => process.exit(0))))
  try {
    console.log('正在启动数据库、代理和对象存储… / starting the databases, proxies and object store…')
    await cluster.startInfrastructure()
    console.log('正在准备演示数据，约需几分钟… / seeding the demo; this takes a few minutes…')
    console.log(`  进度 / progress: tail -f ${join(cluster.folder, 'logs', `web-${cluster.settings.APP_HOSTS[0]}.log`)}`)
    await cluster.startPlatform()
  } catch (error) {
    await (closing ??= cluster.close(true))
    throw new Error(`${describeFailure(error)}\n日志 / logs: ${join(cluster.folder, 'logs')}`, { cause: error })
  }
  const { PUBLIC_URL, APP_HOSTS, DATABASE_HOSTS, PROMETHEUS_HOST } = cluster.settings
  console.log(`
集群已就绪 / the cluster is ready

  手机 phone    ${PUBLIC_URL}/
  办公 console  ${PUBLIC_URL}/console
  大屏 screen   ${PUBLIC_URL}/screen
  HAProxy       http://${APP_HOSTS[0]}:8404/
  Prometheus    http://${PROMETHEUS_HOST}:9090/
  Patroni       patronictl -c ${cluster.locate(DATABASE_HOSTS[0] ?? '', 'etc/patroni/config.yml')} list
  日志 logs     ${join(cluster.folder, 'logs')}

Ctrl-C 停止并删除全部数据 / stops the cluster and deletes its data`)
}

const [flag, settingsFile, folder, ...rest] = process.argv.slice(2)
try {
  if (flag === undefined) await runDemo()
  else if (flag === '--help') console.log(usage)
  else if (flag === '--render' && settingsFile !== undefined && folder !== undefined && rest.length === 0)
    render(fromUserFolder(settingsFile), fromUserFolder(folder))
  else throw new Error(usage)
} catch (error) {
  exitWithFailure(error)
}
