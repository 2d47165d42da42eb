/**
 * Records a release's interface: `node start.mjs server/test/compatibility/snapshot.ts CHECKOUT VERSION` writes `VERSION.json.br` here.
 * The checkout needs its packages. Its contract is described by today's generator, since that of 0.2.0 confused schemas of one name.
 */
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import { openapi } from '#contract/openapi'
import type { Operation } from '#contract/operation'
import type { ApiDocument } from './breakingChanges.ts'

export interface Snapshot {
  extranet: ApiDocument
  /** Absent for a release that had no intranet. */
  intranet?: ApiDocument
  scripts: string[]
  /** The runtime exports of each `#` import. */
  exports: Record<string, string[]>
}

const [checkout, name] = process.argv.slice(2)
if (checkout === undefined || name === undefined) throw new Error('Usage: snapshot.ts CHECKOUT VERSION')
const load = (path: string) => import(resolve(checkout, path)) as Promise<Record<string, Operation[]>>
const { imports, scripts } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as Record<
  'imports' | 'scripts',
  Record<string, string>
>

const exports: Snapshot['exports'] = {}
for (const [specifier, target] of Object.entries(imports)) {
  const [prefix = '', suffix = ''] = target.slice(2).split('*')
  for (const path of globSync(target.replace('*', '**/*'), { cwd: checkout }).filter((file) => !file.endsWith('.test.ts')))
    exports[specifier.replace('*', path.slice(prefix.length, -suffix.length))] = Object.keys(await load(path))
}
const extranet = openapi((await load('contract/index.ts'))['operations'] ?? [])
const hasIntranet = existsSync(join(checkout, 'contract/intranet.ts'))
const intranet = hasIntranet ? openapi((await load('contract/intranet.ts'))['intranetOperations'] ?? []) : undefined
const snapshot = JSON.stringify({ extranet, intranet, scripts: Object.keys(scripts), exports })
writeFileSync(join(import.meta.dirname, `${name}.json.br`), brotliCompressSync(snapshot))
