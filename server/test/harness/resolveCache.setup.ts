/**
 * Resolves the project's own imports without Vitest's hook. That hook reports every resolution to the main process, for a watch mode that
 * our runner does not use. Together with Node's lookups of package.json, that is a third of the time to load the app.
 */
import { registerHooks, type ResolveFnOutput, type ResolveHookSync } from 'node:module'

const resolved = new Map<string, ResolveFnOutput>()

const resolveOnce: ResolveHookSync = (specifier, context, nextResolve) => {
  const { parentURL, conditions } = context
  if (parentURL?.startsWith('file:') !== true || parentURL.includes('/node_modules/') || specifier.includes('vitest'))
    return nextResolve(specifier, context)
  if (/^\.\.?\/.*\.ts$/.test(specifier)) return { url: new URL(specifier, parentURL).href, format: 'module-typescript', shortCircuit: true }
  if (!/^[#@a-z]/.test(specifier)) return nextResolve(specifier, context)
  // The project has one package.json, so a package or a `#` name means the same in all its files.
  const key = `${specifier} ${[...conditions].join()}`
  const result = resolved.get(key) ?? nextResolve(specifier, context)
  resolved.set(key, result)
  return { ...result, shortCircuit: true }
}

// Vitest runs this file again for each test file of a worker.
const worker = globalThis as { resolveCache?: unknown }
worker.resolveCache ??= registerHooks({ resolve: resolveOnce })
