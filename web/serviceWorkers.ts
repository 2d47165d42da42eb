/** A Vite plugin that writes the service workers, each with the list of files that its app needs offline. */
import { hash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build, type Plugin, type Rolldown } from 'vite'
import { buildTargets } from './browsers.ts'
import type { PrecacheManifest } from './shared/worker/precache.ts'

/** Output file, the app's entry, the page's URL, and other cached files besides scripts and styles. */
const workers = [
  { file: 'sw.js', app: 'mobile', page: '/', icons: ['icon.svg', 'icon-192.png', 'yigongli.webmanifest'] },
  { file: 'verify-sw.js', app: 'verify', page: '/verify', icons: ['icon.svg'] },
  { file: 'console-sw.js', app: 'console', page: '/console', icons: ['icon.svg'] },
  { file: 'tv-sw.js', app: 'tv', page: '/tv', icons: ['icon.svg'] },
  { file: 'exhibition-sw.js', app: 'exhibition', page: '/exhibition', icons: ['icon.svg'] },
] as const

/** Large libraries for streaming, editing and uploading, none of which works without a network. */
const onlineOnlyLibraries = /[\\/]node_modules[\\/](hls\.js|@tiptap|prosemirror-[\w-]+|tus-js-client)[\\/]/

/** A real installation never downloads the demo's tours. */
const tourCode = /[\\/]demo[\\/]tours[\\/]/

/** The hashes detect damage, not forgery, and a worker lists hundreds of them. */
const shortHash = (content: string | Buffer): string => hash('sha256', content).slice(0, 12)

/** Lists every script and style that an app can use offline. */
function listOfflineFiles(start: Rolldown.OutputChunk, chunks: ReadonlyMap<string, Rolldown.OutputChunk>): string[] {
  const needsNetwork = (fileName: string): boolean => {
    const imported = new Set([fileName])
    for (const each of imported) for (const next of chunks.get(each)?.imports ?? []) imported.add(next)
    return [...imported].some((each) => chunks.get(each)?.moduleIds.some((id) => onlineOnlyLibraries.test(id) || tourCode.test(id)))
  }
  const reached = new Set<string>()
  const visit = (fileName: string): void => {
    const chunk = chunks.get(fileName)
    if (chunk === undefined || reached.has(fileName)) return
    reached.add(fileName)
    for (const style of chunk.viteMetadata?.importedCss ?? []) reached.add(style)
    // The terminal and the kiosk also show their illustrations without a network.
    if (start.name === 'tv' || start.name === 'exhibition') for (const asset of chunk.viteMetadata?.importedAssets ?? []) reached.add(asset)
    for (const next of chunk.imports) visit(next)
    for (const next of chunk.dynamicImports) if (!reached.has(next) && !needsNetwork(next)) visit(next)
  }
  visit(start.fileName)
  return [...reached].sort()
}

/** Bundles a worker into one script, because Firefox cannot import modules in a worker. */
async function bundleWorker(entry: string): Promise<string> {
  const lib = { entry: join(import.meta.dirname, entry), formats: ['iife' as const], name: 'worker' }
  const results = await build({ configFile: false, logLevel: 'warn', publicDir: false, build: { write: false, target: buildTargets, lib } })
  return (results as [Rolldown.RolldownOutput])[0].output[0].code
}

export const serviceWorkers: Plugin = {
  name: 'serviceWorkers',
  // Only now is the content of each file final.
  async writeBundle({ dir = '' }, bundle) {
    const chunks = new Map(Object.values(bundle).flatMap((part) => (part.type === 'chunk' ? [[part.fileName, part] as const] : [])))
    for (const { file, app, page, icons } of workers) {
      const start = chunks.values().find(({ isEntry, name }) => isEntry && name === app)
      if (start === undefined) continue
      const paths = [...icons, ...listOfflineFiles(start, chunks)]
      const files = Object.fromEntries(paths.map((path) => [`/${path}`, shortHash(readFileSync(join(dir, path)))]))
      const manifest: PrecacheManifest = { page, entry: `/${start.fileName}`, files, build: shortHash(JSON.stringify(files)) }
      const code = await bundleWorker(app === 'mobile' ? 'mobile/sw.ts' : 'shared/sw.ts')
      writeFileSync(join(dir, file), `self.precacheManifest=${JSON.stringify(manifest)};${code}`)
    }
  },
}
