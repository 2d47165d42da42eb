#!/usr/bin/env node
/** The `yigongli` command. It works in the current folder, so data and relative paths are the user's and never the package's. */
import { existsSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { commands } from './commands.mjs'
import { manifest, projectRoot, runScript, serverFlags } from './runScript.mjs'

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
else run([...serverFlags, locate(commands.get(name)[0]), ...args])
