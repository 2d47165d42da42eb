/** Writes `dist/`, the content of the npm package: the server without types, the built pages, and the used parts of large libraries. */
import { existsSync } from 'node:fs'
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { stripTypeScriptTypes } from 'node:module'
import { dirname, join, relative, sep } from 'node:path'
import { buildPages } from '../server/build.ts'
import { copiedLibraries, copyLibraries } from './libraries.ts'
import { writePackageSbom } from './sbom.ts'

const projectRoot = join(import.meta.dirname, '..')
const dist = join(projectRoot, 'dist')
const sourceFolders = ['server', 'contract', 'compat', 'rules', 'procedures', 'search', 'pass', 'docx', 'witness', 'docs/manual']
const notShipped = /\.(test|d)\.ts$|^server\/(test\/|cli\/(dev|openapi)\.ts$)|^compat\/house\.ts$|\/demo\/render\.ts$|^(?!docs\/).*\.md$/

async function write(path: string, content: string): Promise<void> {
  await mkdir(dirname(join(dist, path)), { recursive: true })
  await writeFile(join(dist, path), content)
}

/** Keeps line numbers, so that a stack trace matches the source. Messages name the package's commands instead of npm scripts. */
function compile(path: string, source: string): string {
  const isSourceFile = (specifier: string): boolean => existsSync(join(projectRoot, dirname(path), `${specifier}.ts`))
  return stripTypeScriptTypes(source)
    .replaceAll(/'([\w./-]+)\.ts'/g, (literal, specifier: string) => (isSourceFile(specifier) ? `'${specifier}.js'` : literal))
    .replaceAll(/npm (?:(start)|run (?:--silent )?([a-z:]+))(?: --(?= ))?/g, 'npx yigongli $1$2')
}

async function copySources(): Promise<void> {
  for (const folder of sourceFolders)
    for (const entry of await readdir(join(projectRoot, folder), { withFileTypes: true, recursive: true })) {
      const file = join(entry.parentPath, entry.name)
      const path = relative(projectRoot, file).replaceAll(sep, '/')
      if (!entry.isFile() || notShipped.test(path)) continue
      if (path.endsWith('.ts')) await write(path.replace(/\.ts$/, '.js'), compile(path, await readFile(file, 'utf8')))
      else await cp(file, join(dist, path))
    }
  // The server shares this file with the launcher.
  await cp(join(projectRoot, 'bin/progressLine.mjs'), join(dist, 'bin/progressLine.mjs'))
  // Node resolves `#` imports with the nearest package.json.
  const { imports } = JSON.parse(await readFile(join(projectRoot, 'package.json'), 'utf8')) as { imports: Record<string, string> }
  const compiled = Object.entries(imports).map(([name, target]) => [name, target.replace(/\.ts$/, '.js')])
  await write('package.json', JSON.stringify({ type: 'module', imports: Object.fromEntries(compiled) as unknown }, null, 2))
}

await rm(dist, { recursive: true, force: true })
await copySources()
await copyLibraries(projectRoot, dist)
const pageFolders = [await buildPages('extranet'), await buildPages('intranet')]
for (const pages of pageFolders) await cp(pages, join(dist, relative(projectRoot, pages)), { recursive: true })
await writePackageSbom(projectRoot, dist, pageFolders, copiedLibraries)
