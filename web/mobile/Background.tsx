/** Background work of the phone app. It loads after the first page, so that no page waits for it. */
import { type ReactNode, Suspense } from 'react'
import { isOffice } from '#contract/roles'
import { lazyExtra } from '../shared/lazyPage.ts'
import { useSession } from '../shared/session.tsx'

const Calls = lazyExtra(async () => {
  await firstPageShown()
  return (await import('./core/rooms/Calls.tsx')).Calls
})
const Prepared = lazyExtra(async () => {
  await firstPageShown()
  return (await import('./portal/sync/carry/PackageSync.tsx')).PackageSync
})
const HandIn = lazyExtra(async () => {
  await firstPageShown()
  return (await import('./party-life/reviews/BallotResubmitter.tsx')).BallotResubmitter
})
const OfflineNews = lazyExtra(async () => {
  await firstPageShown()
  return (await import('./media/news/OfflineNews.tsx')).OfflineNews
})
const TrustAhead = lazyExtra(async () => {
  await firstPageShown()
  // Not urgent: on a weak network the visible page gets the bandwidth first.
  await new Promise((resolve) => setTimeout(resolve, trustListDelayMilliseconds))
  return (await import('./party-life/floating/pass/TrustListPrefetch.tsx')).TrustListPrefetch
})

const trustListDelayMilliseconds = 15_000

/** Waits until the browser is idle, or half a second where it cannot report that (Safari). */
function firstPageShown(): Promise<void> {
  return new Promise((resolve) => {
    if ('requestIdleCallback' in window) requestIdleCallback(() => resolve(), { timeout: 3000 })
    else setTimeout(resolve, 500)
  })
}

/** Each part has its own Suspense boundary, so it starts as soon as it has loaded. */
export function Background(): ReactNode {
  // Only officers receive calls, so the phones of two million members keep no connection open.
  const receivesCalls = useSession().me.posts.some(({ role }) => isOffice(role))
  return (
    <>
      <Suspense>
        <Prepared />
      </Suspense>
      <Suspense>
        <HandIn />
      </Suspense>
      <Suspense>
        <OfflineNews />
      </Suspense>
      <Suspense>
        <TrustAhead />
      </Suspense>
      <Suspense>{receivesCalls && <Calls />}</Suspense>
    </>
  )
}
