/** Puts conda-forge's builds of Node and PostgreSQL into the offline bundle, as the folder `runtime`. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { maxGlibc } from './nativeCode.ts'
import versions from './runtimeVersions.json' with { type: 'json' }

/** By Node's name of the architecture. */
export const architectures = {
  x64: { platform: 'linux-64', sysroot: 'x86_64-conda-linux-gnu/sysroot', loader: 'ld-linux-x86-64.so.2' },
  arm64: { platform: 'linux-aarch64', sysroot: 'aarch64-conda-linux-gnu/sysroot', loader: 'ld-linux-aarch64.so.1' },
} as const
export type Architecture = keyof typeof architectures

/** The part of a file in `conda-meta` that the bundle uses. */
export interface CondaPackage {
  name: string
  version: string
  build: string
  subdir: string
  sha256: string
  license?: string
  extracted_package_dir: string
}

/** conda-forge's oldest glibc that the video library accepts. */
const mediaGlibc = '2.34'
/**
 * The prefix that is written into the programs. With /usr, PostgreSQL reads the system's time zones. It finds its other files relative to
 * itself, and so in any folder, only if the prefix keeps the 255 characters that it was compiled with.
 */
const storedPrefix = '/usr'.padStart(255, '/')
const keptPrograms = /^(node|postgres|initdb|psql|pg_\w+)$/
const unusedFolders =
  'conda-meta include man sbin lib/node_modules lib/pgxs lib/terminfo share/doc share/man share/terminfo share/zoneinfo'.split(' ')

async function install(prefix: string, arch: Architecture, specs: readonly string[]): Promise<CondaPackage[]> {
  const source = ['--override-channels', '--channel', 'conda-forge', '--platform', architectures[arch].platform]
  const placement = ['--prefix', prefix, '--relocate-prefix', storedPrefix, '--always-copy']
  const { error, status } = spawnSync('micromamba', ['create', '--yes', '--quiet', ...source, ...placement, ...specs], {
    env: { ...process.env, CONDA_OVERRIDE_GLIBC: maxGlibc },
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  if (status !== 0) throw error ?? new Error(`micromamba could not install ${specs.join(' ')} for ${architectures[arch].platform}`)
  const records = (await readdir(join(prefix, 'conda-meta'))).filter((name) => name.endsWith('.json'))
  return Promise.all(records.map(async (name) => JSON.parse(await readFile(join(prefix, 'conda-meta', name), 'utf8')) as CondaPackage))
}

/** Adds a glibc for the media process alone, and the launcher that server/video/mediaNode.ts looks for. */
async function addMediaGlibc(runtime: string, arch: Architecture): Promise<CondaPackage[]> {
  const { platform, sysroot, loader } = architectures[arch]
  const prefix = join(runtime, 'sysroot')
  const packages = await install(prefix, arch, ['--no-deps', `sysroot_${platform}==${mediaGlibc}`])
  await cp(join(prefix, sysroot, 'lib64'), join(runtime, 'glibc'), { recursive: true, dereference: true })
  await rm(prefix, { recursive: true })
  const launcher = `#!/bin/sh\nbin=\${0%/*}\nexec "$bin/../glibc/${loader}" --library-path "$bin/../glibc" "$bin/node" "$@"\n`
  await writeFile(join(runtime, 'bin/node-glibc'), launcher, { mode: 0o755 })
  return packages
}

/**
 * Installs the versions of runtimeVersions.json.
 * @param runtime a folder that does not exist yet
 * @returns the installed packages
 * @throws Error if micromamba is missing, or conda-forge cannot be reached
 */
export async function installRuntime(runtime: string, arch: Architecture): Promise<CondaPackage[]> {
  const specs = Object.entries(versions).map(([name, version]) => `${name}==${version}`)
  const programs = await install(runtime, arch, specs)
  for (const { name, version } of programs)
    if (!Object.hasOwn(versions, name))
      console.error(`! ${name} ${version} 未锁定版本 / is not pinned; add it to deploy/runtimeVersions.json`)
  for (const folder of unusedFolders) await rm(join(runtime, folder), { recursive: true, force: true })
  // The launcher puts this folder on PATH, where the other packages' tools would hide the system's.
  for (const name of await readdir(join(runtime, 'bin'))) if (!keptPrograms.test(name)) await rm(join(runtime, 'bin', name))
  for (const name of await readdir(join(runtime, 'lib'))) if (name.endsWith('.a')) await rm(join(runtime, 'lib', name))
  const packages = [...programs, ...(await addMediaGlibc(runtime, arch))]
  await mkdir(join(runtime, 'licenses'))
  for (const { name, extracted_package_dir: cached } of packages)
    if (existsSync(join(cached, 'info/licenses')))
      await cp(join(cached, 'info/licenses'), join(runtime, 'licenses', name), { recursive: true })
  return packages
}
