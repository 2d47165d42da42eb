#!/usr/bin/env node
/** The `yigongli` command. It works in the current folder, so data and relative paths are the user's and never the package's. */
import { existsSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { manifest, projectRoot, runScript, serverFlags } from './runScript.mjs'

/** Script, arguments and description. Each command has the name of the npm script that does the same in a checkout. */
const commands = new Map([
  ['start', ['server/main', '[--zones | --station]', '启动平台（默认）/ run the platform (default)']],
  ['setup', ['server/cli/setup', '', '正式安装：生成密钥和初始化链接 / create the keys and the link to the setup wizard']],
  ['backup', ['server/cli/backup', 'FOLDER [--keep-days N]', '备份，须设置 BACKUP_PASSPHRASE / back up; needs BACKUP_PASSPHRASE']],
  ['restore', ['server/cli/restore', 'BACKUP [--check] [--keep-sessions]', '恢复到空的数据目录 / restore into an empty data folder']],
  ['doctor', ['server/cli/doctor', '', '检查配置、磁盘、数据库和密钥 / check settings, disk, database and keys']],
  ['files:move', ['server/cli/move-files', '[--delete]', '将磁盘上的文件迁入对象存储 / move the files on disk to the S3 bucket']],
  ['reset', ['server/cli/reset', '[--zones]', '删除演示数据 / delete the demo']],
  ['password', ['server/cli/password', 'PHONE', '重设账号密码 / give an account a new password']],
  ['first', ['server/cli/first', 'OPTIONS', '通过命令行初始化（内网）/ set up without the wizard, as on the intranet']],
  ['keys', ['server/cli/keys', '[ACTION]', '查看或轮换密钥 / list or rotate the keys']],
  ['audit:verify', ['server/cli/verify-audit', '', '核对审计记录 / verify the audit log']],
  ['witness', ['witness/main', '', '运行审计见证服务 / run the audit witness']],
  ['rebuild', ['server/cli/rebuild', 'PROJECTION', '重建汇总数据 / rebuild a projection']],
  ['import:check', ['server/cli/check-import', 'KIND FILE [REGISTER]', '检查待导入的表格 / check a spreadsheet without importing it']],
  ['package:read', ['server/cli/read-package', 'FILE', '读取内外网交换包 / read an exchange package']],
])
const startModes = new Map([
  ['--zones', 'server/zones'],
  ['--station', 'server/station/main'],
])

function describe(name) {
  const [, usage, description] = commands.get(name)
  return `  yigongli ${name} ${usage}`.trimEnd() + `\n      ${description}`
}

const help = `一公里 Yigongli ${manifest.version}

${[...commands.keys()].map(describe).join('\n')}
  yigongli --help | --version

数据保存在当前目录的 .data 中（DATA_DIR）。未运行 setup 时，首次启动生成演示数据。
Data is in .data of the current folder (DATA_DIR). Without setup, the first start creates a demo.
配置见 / Settings: ${join(projectRoot, 'docs', 'operations.md')}`

function fail(argument) {
  console.error(`无法识别 ${argument}，请运行 yigongli --help / unknown argument ${argument}; run yigongli --help`)
  process.exit(2)
}

/** Files that root writes into another user's data folder would stop that user's next start. */
function refuseRootInOthersFolder() {
  const { DATA_DIR, ZONE, NODE_ENV } = process.env
  let folder = resolve(DATA_DIR || (ZONE === 'intranet' ? '.data-intranet' : '.data'))
  if (NODE_ENV === 'production') while (!existsSync(folder)) folder = dirname(folder)
  if (process.getuid?.() !== 0 || !existsSync(folder) || statSync(folder).uid === 0) return
  console.error(`${folder} 属于其他用户，请勿以 root 运行 / belongs to another user; run this as that user:`)
  console.error(`  runuser -u "$(stat -c %U '${folder}')" -- …`)
  process.exit(1)
}

function run(nodeArguments) {
  refuseRootInOthersFolder()
  runScript(nodeArguments)
}

/** A checkout runs its sources. A package has only compiled code, because Node does not strip types below node_modules. */
const locate = (script) => [join(projectRoot, `${script}.ts`)].find((path) => existsSync(path)) ?? join(projectRoot, 'dist', `${script}.js`)

const given = process.argv.slice(2)
const [name, ...args] = given.length === 0 || startModes.has(given[0]) ? ['start', ...given] : given
if (['--version', '-v'].includes(name)) console.log(manifest.version)
else if (['--help', '-h', 'help'].includes(name)) console.log(help)
else if (!commands.has(name)) fail(name)
else if (args.includes('--help') || args.includes('-h')) console.log(describe(name))
else if (name === 'start' && args.length > (startModes.has(args[0]) ? 1 : 0)) fail(args[startModes.has(args[0]) ? 1 : 0])
else if (name === 'start') run([...serverFlags, locate(startModes.get(args[0]) ?? commands.get(name)[0])])
else if (commands.get(name)[1] === '' && args.length > 0) fail(args[0])
else run([locate(commands.get(name)[0]), ...args])
