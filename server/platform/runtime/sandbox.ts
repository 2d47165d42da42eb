/** Starts the programs that parse uploads. Under bubblewrap they see only system libraries, their input and their output, and no network. */
import { type ChildProcessWithoutNullStreams, execFile, spawn } from 'node:child_process'
import { existsSync, realpathSync } from 'node:fs'
import { constants, readFile } from 'node:fs/promises'
import { setPriority } from 'node:os'
import { basename, delimiter, dirname, join, resolve } from 'node:path'

const versionFlags = { ffmpeg: '-version', ffprobe: '-version', soffice: '--version' } as const
type Program = keyof typeof versionFlags

interface SandboxOptions {
  /** Files that the program may read. */
  inputs?: readonly string[]
  /** The working folder, and the only one in which the program's files last. */
  folder?: string | undefined
  /** 0 (the default) to 19 (lowest priority). */
  niceness?: number
}

export interface RunningProgram {
  child: ChildProcessWithoutNullStreams
  /** In the sandbox, it also ends the program's own children. */
  kill: () => void
}

/** Not all of /usr, /opt or /etc, which may hold the data folder, keys and settings. */
const systemPaths = [
  ...['', '/usr', '/usr/local'].flatMap((prefix) => ['bin', 'lib', 'lib64', 'libexec', 'share'].map((name) => `${prefix}/${name}`)),
  ...['alternatives', 'fonts', 'ld.so.cache', 'libreoffice', 'localtime', 'passwd'].map((name) => `/etc/${name}`),
  '/var/cache/fontconfig',
  '/var/lib/libreoffice',
]
const inheritedVariables =
  /^(PATH|HOME|LANG|LC_\w+|TZ|LD_LIBRARY_PATH|FONTCONFIG_\w+|TMPDIR|TE?MP|SystemRoot|USERPROFILE|(LOCAL)?APPDATA)$/i
const probeMilliseconds = 20_000

const cleanEnvironment = (): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(process.env).filter(([name]) => inheritedVariables.test(name)))

/** Finds a program on PATH. Looks each time, so that it can be installed without a restart. */
export const findProgram = (name: string): string | undefined =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => resolve(folder, process.platform === 'win32' ? `${name}.exe` : name))
    .find((path) => existsSync(path))

/** The arguments of `bwrap`, up to and including the program. */
function sandboxArguments(path: string, { inputs = [], folder, niceness }: SandboxOptions): string[] {
  const executable = realpathSync(path)
  const prefix = dirname(dirname(executable))
  // LibreOffice's own packages install /opt/libreofficeN/program/soffice; other builds have `lib` beside `bin`.
  const libraries = basename(dirname(executable)) === 'program' ? prefix : join(prefix, 'lib')
  const userFonts = ['.fonts', '.local/share/fonts'].map((name) => join(process.env['HOME'] ?? '/', name))
  const readable = new Set([...systemPaths, ...userFonts, libraries, executable, ...inputs.map((input) => resolve(input))])
  return [
    ...'--unshare-all --die-with-parent --cap-drop ALL --proc /proc --dev /dev --tmpfs /tmp --setenv TMPDIR /tmp'.split(' '),
    ...(folder === undefined ? [] : ['--bind', resolve(folder), resolve(folder)]),
    ...[...readable].flatMap((each) => ['--ro-bind-try', each, each]),
    '--chdir',
    resolve(folder ?? '/tmp'),
    ...(niceness === undefined ? [] : ['nice', '-n', `${niceness}`]),
    executable,
  ]
}

/** Reads a file that a program wrote. @throws Error for a symbolic link, which could point at a file outside the sandbox */
export const readProgramOutput = (path: string): Promise<Buffer> =>
  readFile(path, { flag: constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK })

const probes = new Map<string, Promise<string | undefined>>()

/** A timeout counts as success, so that a busy machine does not turn the sandbox off. @returns the error message, if it fails */
const tryProgram = (path: string, args: readonly string[]): Promise<string | undefined> =>
  new Promise((done) => {
    execFile(path, args, { env: cleanEnvironment(), timeout: probeMilliseconds }, (error, _output, errors) =>
      done(error === null || error.killed === true ? undefined : errors.trim() || `${path}: ${error.signal ?? error.code}`),
    )
  })

/** Tries each program once per process. @returns the error message, if it fails */
function trySandbox(bwrap: string, path: string, flag: string): Promise<string | undefined> {
  const key = `${bwrap}\0${path}`
  const probe = probes.get(key) ?? tryProgram(bwrap, [...sandboxArguments(path, { niceness: 0 }), flag])
  probes.set(key, probe)
  return probe
}

/** The error message of an installed bubblewrap that the system forbids, or of a program that starts only outside it. */
export async function findSandboxFailure(): Promise<string | undefined> {
  const bwrap = findProgram('bwrap')
  if (bwrap === undefined) return undefined
  // `true` tests bubblewrap itself, in case none of the programs is installed.
  for (const [program, flag] of Object.entries({ true: '--version', ...versionFlags })) {
    const path = findProgram(program)
    if (path === undefined) continue
    const failure = await trySandbox(bwrap, path, flag)
    if (failure !== undefined && (await tryProgram(path, [flag])) === undefined) return failure
  }
  return undefined
}

/** `unusable`: `findSandboxFailure` has the reason. */
export async function getSandboxState(): Promise<'active' | 'missing' | 'unusable'> {
  if (findProgram('bwrap') === undefined) return 'missing'
  return (await findSandboxFailure()) === undefined ? 'active' : 'unusable'
}

function spawnDirectly(program: Program, args: readonly string[], { folder, niceness }: SandboxOptions): RunningProgram {
  const child = spawn(program, args, { cwd: folder, env: cleanEnvironment() })
  try {
    if (niceness !== undefined && child.pid !== undefined) setPriority(child.pid, niceness)
  } catch {
    // The program has already ended.
  }
  // LibreOffice's launcher needs a signal that it can pass on.
  return { child, kill: () => void child.kill(program === 'soffice' ? 'SIGTERM' : 'SIGKILL') }
}

function spawnBubblewrap(bwrap: string, args: readonly string[]): RunningProgram {
  // A detached process has no terminal to type into, and has a process group of its own.
  const child = spawn(bwrap, args, { env: cleanEnvironment(), detached: true })
  const kill = (): void => {
    if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) process.kill(-child.pid, 'SIGKILL')
  }
  return { child, kill }
}

/**
 * Starts a program from PATH, in the sandbox if that works here. It never gets the server's settings in its environment.
 * @throws Error with `syscall` set to `spawn <program>` if it is not installed
 */
export async function spawnSandboxed(program: Program, args: readonly string[], options: SandboxOptions): Promise<RunningProgram> {
  const [bwrap, path] = [findProgram('bwrap'), findProgram(program)]
  const running =
    bwrap !== undefined && path !== undefined && (await trySandbox(bwrap, path, versionFlags[program])) === undefined
      ? spawnBubblewrap(bwrap, [...sandboxArguments(path, options), ...args])
      : spawnDirectly(program, args, options)
  await new Promise((done, fail) => void running.child.once('spawn', done).on('error', fail))
  // A write to an ended program fails; its exit code reports the reason.
  running.child.stdin.on('error', () => {})
  return running
}
