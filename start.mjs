/**
 * The launcher, and the only file that runs on any Node ≥ 20. It installs the packages if they do not match the lock file, and then runs a
 * script with the bundled Node 24.
 * `node start.mjs [script …]` defaults to the server, with flags that make it collect garbage early to limit memory (package.json,
 * `config`). `--station` starts a station node (docs/station.md). `--zones` starts the extranet and intranet demos.
 */
import { spawn, spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const projectRoot = dirname(fileURLToPath(import.meta.url))
const major = Number(process.versions.node.split('.')[0])

if (major < 20) {
  console.error(`需要 Node 20 或更高版本，当前是 ${process.version} / Node 20 or newer is needed, this is ${process.version}`)
  process.exit(1)
}
if (!isInstalled()) install()
const args = process.argv.slice(2)
if (args[0] === '--station') runScript(['server/station/main.ts'])
else if (args[0] === '--zones') runScript([...serverFlags(), 'server/zones.ts'])
else runScript(args.length > 0 ? args : [...serverFlags(), 'server/main.ts'])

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
  const flags = ['ci', '--fetch-retries=0', '--no-audit', '--no-fund', '--loglevel=error']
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

function serverFlags() {
  return JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')).config.server.split(' ')
}

/** Returns the bundled Node 24, or the current Node if it is new enough. */
function findNode() {
  const names = [
    `node-${process.platform === 'win32' ? 'win' : process.platform}-${process.arch}`,
    `node-bin-${process.platform}-${process.arch}`,
  ]
  const programs = names.map((name) => join(projectRoot, 'node_modules', name, 'bin', process.platform === 'win32' ? 'node.exe' : 'node'))
  const found = programs.find((program) => existsSync(program) && spawnSync(program, ['--version']).status === 0)
  if (found !== undefined) return found
  if (major >= 24) return process.execPath
  console.error(
    `没有适合本机（${process.platform}-${process.arch}）的 Node 24，请自行安装 Node 24 后重试。\n` +
      'No bundled Node 24 runs on this machine; install Node 24 and run this again.',
  )
  return process.exit(1)
}

/** Runs the script, forwards signals to it, and exits with its exit code. */
function runScript(script) {
  const node = findNode()
  const bin = [join(projectRoot, 'node_modules', '.bin'), dirname(node)].join(process.platform === 'win32' ? ';' : ':')
  const child = spawn(node, script, {
    cwd: projectRoot,
    stdio: 'inherit',
    // The compile cache speeds up later starts.
    env: {
      NODE_COMPILE_CACHE: join(projectRoot, 'node_modules', '.cache', 'node'),
      ...process.env,
      PATH: `${bin}${process.platform === 'win32' ? ';' : ':'}${process.env.PATH ?? ''}`,
    },
  })
  // In a terminal, Ctrl-C reaches the child directly. This process must wait for the child to exit.
  process.on('SIGINT', () => process.stdin.isTTY || child.kill('SIGINT'))
  for (const signal of ['SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal))
  child.on('error', (error) => {
    console.error(error.message)
    process.exit(1)
  })
  child.on('exit', (code, signal) => {
    process.exit(code ?? (signal === 'SIGINT' ? 130 : signal === 'SIGTERM' ? 143 : 1))
  })
}
