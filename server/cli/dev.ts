/** `npm run dev`: Vite serves the pages with hot reload and passes API calls on to the server, which restarts when one of its files changes. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createServer, type Plugin } from 'vite'
import { readConfig } from '#platform'
import { buildPages } from '../build.ts'
import { nonPagePaths, webApps } from '../staticPages.ts'

const projectRoot = join(import.meta.dirname, '../..')
const { port, zone } = readConfig(process.env)

/** Answers the address of a page with the `index.html` of its app. */
const appFallback: Plugin = {
  name: 'appFallback',
  configureServer({ middlewares }) {
    middlewares.use((request, _response, next) => {
      const path = request.url?.split('?')[0] ?? '/'
      const app = zone === 'intranet' ? 'intranet' : (webApps.find((name) => name === path.split('/')[1]) ?? 'mobile')
      if (request.headers.accept?.includes('text/html') && !nonPagePaths.test(path)) request.url = `/${app}/index.html`
      next()
    })
  },
  // The browser would resolve the relative path against the address of the page.
  transformIndexHtml: { order: 'pre', handler: (html, { path }) => html.replace('./main.tsx', path.replace('index.html', 'main.tsx')) },
}

// With WEB_DIST the server does not build the pages at each restart.
const env = { ...process.env, WEB_DIST: await buildPages(zone) }
// On a port of its own, where no service worker of `npm start` answers with cached pages.
const vite = await createServer({
  configFile: join(projectRoot, 'web/vite.config.ts'),
  appType: 'mpa',
  clearScreen: false,
  plugins: [appFallback],
  server: { proxy: { [nonPagePaths.source]: { target: `http://127.0.0.1:${port}`, ws: true } } },
})
await vite.listen()
console.log(`开发页面（自动刷新） / pages with hot reload: ${vite.resolvedUrls?.local[0]}`)

// In its own process group, so that Ctrl-C reaches the server once: a second signal would end it without stopping the database.
const server = spawn(process.execPath, ['--watch', '--watch-preserve-output', 'server/main.ts'], {
  cwd: projectRoot,
  env,
  stdio: ['ignore', 'inherit', 'inherit'],
  detached: process.platform !== 'win32',
})
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => server.kill('SIGTERM'))
await once(server, 'exit')
await vite.close()
