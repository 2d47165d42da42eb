/** Registers an app's service worker. */
const retryMilliseconds = 20_000

/** Keeps trying until the worker has stored the app, because a browser repeats a failed first download only at the next visit. */
export async function registerServiceWorker(script: string, scope: string): Promise<void> {
  if (!('serviceWorker' in navigator)) return
  for (;;) {
    const registration = await navigator.serviceWorker.register(script, { scope }).catch(() => undefined)
    if (registration?.active) return
    await new Promise((resolve) => void setTimeout(resolve, retryMilliseconds))
  }
}
