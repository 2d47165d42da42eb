/**
 * The launcher of a checkout; it runs on any Node ≥ 20. It installs the packages if they do not match the lock file, and then runs a script
 * with the bundled Node 24. `node start.mjs [script …]` defaults to the server. `--station` starts a station node (docs/station.md), and
 * `--zones` the extranet and intranet demos.
 */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { commands } from './bin/commands.mjs'
import { projectRoot, runScript, serverFlags } from './bin/runScript.mjs'

// The compile cache speeds up later starts.
const options = { cwd: projectRoot, env: { NODE_COMPILE_CACHE: join(projectRoot, 'node_modules', '.cache', 'node') } }
const args = process.argv.slice(2)
if (args.includes('--help') || args.includes('-h')) await exitWithHelp()
if (!isInstalled()) install()
if (args[0] === '--station') runScript(['server/station/main.ts'], options)
else if (args[0] === '--zones') runScript([...serverFlags, 'server/zones.ts'], options)
else if (args[0]?.startsWith('server/cli/')) runScript([...serverFlags, ...args], options)
else runScript(args.length > 0 ? args : [...serverFlags, 'server/main.ts'], options)

/** Describes an operator command and exits, before anything is installed or loaded. Returns for other scripts, which get the flag. */
async function exitWithHelp() {
  const script = args[0].startsWith('-') ? 'server/main.ts' : args[0]
  const command = [...commands].find(([, [path]]) => `${path}.ts` === script)
  if (command === undefined) return
  const [name, [, usage, description]] = command
  if (['--help', '-h'].includes(args[0])) {
    await import('./bin/yigongli.mjs')
    console.log('源码目录中请用 / In a checkout, use: npm run COMMAND -- ARGUMENTS')
  } else console.log(`  npm run ${name}${usage === '' ? '' : ` -- ${usage}`}\n      ${description}`)
  process.exit(0)
}

/** Checks that node_modules matches the lock file. Optional packages for other platforms may be missing. */
function isInstalled() {
  const locked = packagesIn(join(projectRoot, 'package-lock.json'))
  const installed = packagesIn(join(projectRoot, 'node_modules', '.package-lock.json'))
  if (locked === undefined) throw new Error('package-lock.json 缺失或损坏，请重新克隆 / is missing or damaged, clone again')
  if (installed === undefined) return false
  return Object.entries(locked).every(
    ([path, { version, optional }]) =>
      path === '' || (installed[path] === undefined ? optional === true : installed[path].version === version),
  )
}

function packagesIn(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages
  } catch {
    return undefined
  }
}

/** Runs `npm ci` up to three times, and exits with advice if it fails. */
function install() {
  console.log('正在安装所需的包，首次约需一分钟… / Installing packages, about a minute the first time…')
  // Under `npm start`, npm provides its own path. With plain `node start.mjs`, use the PATH.
  const npmPath = process.env.npm_execpath
  const [command, leadingArgs] = npmPath !== undefined && npmPath.endsWith('.js') ? [process.execPath, [npmPath]] : ['npm', []]
  // npm's own retries can hang on a dead connection. Its cache keeps the downloads between our attempts.
  // A checkout builds its pages, so it needs the development packages also with NODE_ENV=production.
  const flags = ['ci', '--include=dev', '--fetch-retries=0', '--no-audit', '--no-fund', '--loglevel=error']
  for (let attempt = 1; attempt <= 3; attempt += 1) {
    const { status, signal } = spawnSync(command, [...leadingArgs, ...flags], {
      cwd: projectRoot,
      stdio: 'inherit',
      timeout: 600_000,
      shell: process.platform === 'win32' && leadingArgs.length === 0,
    })
    if (status === 0) return
    if (signal === 'SIGINT') process.exit(130)
  }
  console.error(
    '\n安装没有完成。请检查网络（或用 npm config set registry 指定镜像）和磁盘空间，然后重新运行。\n' +
      'The packages were not installed. Check the network (or name a mirror with npm config set registry) and free disk space, then run this again.',
  )
  process.exit(1)
}
