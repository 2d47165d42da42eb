/** Components that are downloaded when they are first shown. Until the service worker has stored them, the download can fail or stall. */
import { type ComponentType, lazy } from 'react'

class DownloadError extends Error {}

/** `import()` reports no progress, so this limits the whole download. */
const downloadTimeoutMilliseconds = 60_000

/** @throws DownloadError if the download fails or takes too long */
export function withDownloadLimit<T>(download: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new DownloadError()), downloadTimeoutMilliseconds)
    download.finally(() => clearTimeout(timer)).then(resolve, reject)
  })
}

/** Recognises a failed `import()` by the messages of Chromium, Firefox and Safari, and a failed style sheet by Vite's. */
export const isDownloadError = (error: unknown): boolean =>
  error instanceof DownloadError || /dynamically imported module|module script failed|preload CSS/.test(String(error))

/** A page that is downloaded in parallel with its feature's translations. */
export function lazyPage<Props>(
  load: () => Promise<ComponentType<Props>>,
  loadTranslations?: () => Promise<unknown>,
): ComponentType<Props> {
  return lazy(async () => {
    const [component] = await withDownloadLimit(Promise.all([load(), loadTranslations?.()]))
    return { default: component }
  })
}

/** A part that the page can do without. It stays empty if its download fails. */
export const lazyExtra = <Props>(load: () => Promise<ComponentType<Props>>): ComponentType<Props> =>
  lazy(async () => ({
    default: await load().catch((error: unknown) => {
      if (!isDownloadError(error)) throw error
      return () => null
    }),
  }))
