/** Installs the package into the offline bundle, with every dependency at its version in the checkout's lock file. */
import { execFileSync } from 'node:child_process'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import manifest from '../package.json' with { type: 'json' }
import type { Architecture } from './runtime.ts'

interface LockEntry {
  version: string
  /** An SPDX expression. */
  license?: string
  dev?: true
  link?: true
}

export interface NpmPackage extends LockEntry {
  name: string
  /** Relative to the bundle's folder. */
  path: string
}

const readLock = async (path: string): Promise<Record<string, LockEntry>> =>
  (JSON.parse(await readFile(path, 'utf8')) as { packages: Record<string, LockEntry> }).packages

const toPackage = ([path, entry]: [string, LockEntry]): NpmPackage => ({ ...entry, path, name: path.replace(/^.*node_modules\//, '') })
const labelOf = ({ name, version }: NpmPackage): string => `${name}@${version}`

/**
 * @returns the installed packages
 * @throws Error if npm fails, or the tarball needs a version that is not locked
 */
export async function installLocked(folder: string, tarball: string, arch: Architecture): Promise<NpmPackage[]> {
  const locked = Object.entries(await readLock(join(import.meta.dirname, '../package-lock.json'))).filter(
    ([path, { dev, link }]) => path.startsWith('node_modules/') && dev !== true && link !== true,
  )
  const project = { name: 'yigongli-bundle', dependencies: manifest.dependencies }
  const lock = { lockfileVersion: 3, packages: { '': project, ...Object.fromEntries(locked) } }
  await writeFile(join(folder, 'package.json'), JSON.stringify(project))
  await writeFile(join(folder, 'package-lock.json'), JSON.stringify(lock))
  const flags = `--no-save --ignore-scripts --no-audit --no-fund --loglevel=error --cpu=${arch} --libc=glibc`.split(' ')
  execFileSync('npm', ['install', '--prefix', folder, ...flags, tarball], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] })
  const installed = Object.entries(await readLock(join(folder, 'node_modules/.package-lock.json'))).map(toPackage)
  // npm's own record names the folder in which the bundle was built.
  for (const name of ['package.json', 'package-lock.json', 'node_modules/.package-lock.json']) await rm(join(folder, name))
  const allowed = new Set(locked.map(toPackage).map(labelOf))
  const unlocked = installed.filter((each) => each.name !== manifest.name && !allowed.has(labelOf(each))).map(labelOf)
  if (unlocked.length > 0)
    throw new Error(
      `以下版本不在 package-lock.json 中，请在打包所用的源码目录制作离线包 / not in package-lock.json; build the bundle in the checkout that made the package: ${unlocked.join(', ')}`,
    )
  return installed
}
