/** Runs a script with the bundled Node 24. The launchers use it, so it must itself run on any Node ≥ 20. */
import { spawn, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { onNpmExit } from './watchNpm.mjs'

export const projectRoot = fileURLToPath(new URL('..', import.meta.url))
export const manifest = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8'))

const major = Number(process.versions.node.split('.')[0])
if (major < 20) {
  console.error(`需要 Node 20 或更高版本，当前是 ${process.version} / Node 20 or newer is needed, this is ${process.version}`)
  process.exit(1)
}

/** Flags that make the server and the commands collect garbage early, to limit their memory. */
export const serverFlags = manifest.config.server.split(' ')

function findPackageFolder(name) {
  try {
    return dirname(createRequire(import.meta.url).resolve(`${name}/package.json`))
  } catch {
    return undefined
  }
}

/** Returns the bundled Node 24, or the current Node if it is new enough. */
function findNode() {
  const isWindows = process.platform === 'win32'
  const names = [`node-${isWindows ? 'win' : process.platform}-${process.arch}`, `node-bin-${process.platform}-${process.arch}`]
  const programs = names
    .flatMap((name) => findPackageFolder(name) ?? [])
    .map((folder) => join(folder, 'bin', isWindows ? 'node.exe' : 'node'))
  const found = programs.find((program) => spawnSync(program, ['--version']).status === 0)
  if (found !== undefined) return found
  if (major >= 24) return process.execPath
  console.error(
    `没有适合本机（${process.platform}-${process.arch}）的 Node 24，请自行安装 Node 24 后重试。\n` +
      'No bundled Node 24 runs on this machine; install Node 24 and run this again.',
  )
  return process.exit(1)
}

/**
 * Runs Node with these arguments, forwards signals to it, and exits with its exit code. It stops if this process is killed.
 * @param {string[]} args
 * @param {{ cwd?: string, env?: Record<string, string> }} options `env` holds defaults for variables that are not set
 */
export function runScript(args, { cwd, env } = {}) {
  const node = findNode()
  const PATH = [join(projectRoot, 'node_modules', '.bin'), dirname(node), process.env.PATH ?? ''].join(delimiter)
  const preload = `--import=${new URL('exitWithParent.mjs', import.meta.url).href}`
  const child = spawn(node, [preload, ...args], { cwd, stdio: 'inherit', env: { ...env, ...process.env, PATH } })
  let isStopping = false
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, () => {
      isStopping = true
      // In a terminal, Ctrl-C reaches the child directly. This process must wait for the child to exit.
      if (signal !== 'SIGINT' || !process.stdin.isTTY) child.kill(signal)
    })
  // A second signal would cut the server's shutdown short.
  onNpmExit(() => isStopping || child.kill('SIGTERM'))
  child.on('error', (error) => {
    console.error(error.message)
    process.exit(1)
  })
  child.on('exit', (code, signal) => {
    process.exit(code ?? (signal === 'SIGINT' ? 130 : signal === 'SIGTERM' ? 143 : 1))
  })
}
