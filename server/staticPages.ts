/**
 * Serves the built front ends: the mobile app at `/`, `/console`, `/screen`, `/verify` for checking passes, `/tv` for station
 * terminals, `/exhibition`, and the front page `/portal`. The CSP allows only same-origin scripts and styles, with a new nonce per response.
 */
import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import fastifyStatic from '@fastify/static'
import type { Config, App } from '#platform'
import { type FooterSource, serveHelp } from './helpPages.ts'

/** The build's folders. The first is served at `/`, the others under their name. */
export const webApps = ['mobile', 'console', 'screen', 'verify', 'tv', 'exhibition', 'portal'] as const

/** API and asset paths. An unknown one returns 404 instead of a page. */
export const nonPagePaths = /^\/(api|assets|demo|health|help|ready|metrics|open311|open-data|feeds)(\/|$)/

const contentSecurityPolicy = (nonce: string) =>
  [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    "img-src 'self' data: blob:",
    "font-src 'self'",
    "connect-src 'self'",
    "worker-src 'self'",
    "manifest-src 'self'",
    "media-src 'self' blob:",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join('; ')

/** `connect-src 'self'` also covers the video WebSocket. Screen sharing is allowed for the same origin by default. */
export const pageHeaders = (nonce: string): Record<string, string> => ({
  'content-security-policy': contentSecurityPolicy(nonce),
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'same-origin',
  'permissions-policy': 'geolocation=(), microphone=(self), camera=(self)',
  'cache-control': 'no-cache',
  'content-type': 'text/html; charset=utf-8',
})

/** Adds the pages to the server. @param dist folder of the build */
export async function servePages(
  http: App['http'],
  dist: string,
  zone: Config['zone'] = 'extranet',
  loadFooter?: FooterSource,
): Promise<void> {
  await http.register(fastifyStatic, {
    root: dist,
    wildcard: false,
    index: false,
    preCompressed: true,
    cacheControl: false,
    globIgnore: ['assets/**', '**/*.html', 'manifest.json', '**/*.br', '.*'],
    setHeaders(reply, path) {
      void reply.header('x-content-type-options', 'nosniff')
      // Assets have a content hash in their name and never change. Other files are revalidated on each request.
      void reply.header('cache-control', path.includes('/assets/') ? 'public, max-age=31536000, immutable' : 'no-cache')
    },
  })
  // One route for all assets, because registering hundreds of routes slows down the start.
  const folder = join(dist, 'assets')
  const assets = new Set(existsSync(folder) ? readdirSync(folder).filter((name) => !name.endsWith('.br')) : [])
  http.route<{ Params: { '*': string } }>({
    method: ['GET', 'HEAD'],
    url: '/assets/*',
    handler: ({ params: { '*': name } }, reply) => (assets.has(name) ? reply.sendFile(`assets/${name}`) : reply.callNotFound()),
  })
  serveHelp(http, () => pageHeaders(randomBytes(16).toString('base64')), loadFooter)
  const pageRenderer = (webApp: string) => {
    const html = readFileSync(join(dist, webApp, 'index.html'), 'utf8')
    return (): { html: string; nonce: string } => {
      const nonce = randomBytes(16).toString('base64')
      return { html: html.replace('__NONCE__', nonce), nonce }
    }
  }
  // The intranet has only the console.
  const mobile = zone === 'intranet' ? undefined : pageRenderer(webApps[0])
  const others = new Map<string | undefined, typeof mobile>(
    zone === 'intranet' ? [['console', pageRenderer('intranet')]] : webApps.slice(1).map((webApp) => [webApp, pageRenderer(webApp)]),
  )
  http.get('/*', (request, reply) => {
    const path = request.url.split('?')[0] ?? '/'
    // The dot in `/services/life.birth` is part of a service code, not a file extension.
    if (nonPagePaths.test(path) || /^(?!\/services\/).*\.[a-z0-9]{1,12}$/i.test(path)) return reply.callNotFound()
    const webApp = others.get(path.split('/')[1]) ?? mobile
    if (webApp === undefined) return reply.redirect('/console')
    const { html, nonce } = webApp()
    return reply.headers(pageHeaders(nonce)).send(html)
  })
}
