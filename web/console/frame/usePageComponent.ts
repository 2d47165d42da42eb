import { useEffect, useReducer } from 'react'
import { withDownloadLimit } from '../../shared/lazyPage.ts'
import { Loading } from '../../shared/states.tsx'
import type { Page } from '../ui/feature.ts'
import { loadPage } from '../ui/navigation.ts'

const downloads = new WeakMap<Page, PromiseSettledResult<Page['component']>>()

async function download(page: Page): Promise<void> {
  const [result] = await Promise.allSettled([withDownloadLimit(loadPage(page))])
  downloads.set(page, result)
}

/**
 * Returns a page's component, or `Loading` while it downloads. `React.lazy` would be slower: React shows a Suspense fallback for at least
 * 300 ms, and the page sends its requests only after that.
 * @throws the error of a failed download, for the error boundary
 */
export function usePageComponent(page: Page | undefined): Page['component'] {
  const [, rerender] = useReducer((count: number) => count + 1, 0)
  const result = page && downloads.get(page)
  const isMissing = page?.load !== undefined && result === undefined
  useEffect(() => {
    if (isMissing) void download(page).then(rerender)
  }, [page, isMissing])
  if (result?.status === 'rejected') throw result.reason
  return isMissing ? Loading : (result?.value ?? page?.component)
}
