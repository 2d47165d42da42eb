/** Renders the state of a query: loading, error, data, or stale data with a notice after a failed refresh. */
import type { ReactNode } from 'react'
import type { Problem } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import { Failed, Loading } from '../../shared/states.tsx'

interface QueryBoundaryProps<Data> {
  request: { data: Data | undefined; error: Problem | null; refetch(): unknown; dataUpdatedAt: number }
  children: (data: Data) => ReactNode
}

export function QueryBoundary<Data>({ request, children }: QueryBoundaryProps<Data>) {
  const retry = () => void request.refetch()
  if (request.data === undefined) return request.error ? <Failed problem={request.error} retry={retry} /> : <Loading />
  return (
    <>
      {request.error && <StaleDataNotice since={request.dataUpdatedAt} retry={retry} />}
      {children(request.data)}
    </>
  )
}

function StaleDataNotice({ since, retry }: { since: number; retry: () => void }) {
  const t = useT()
  const time = new Intl.DateTimeFormat('zh-CN', { timeZone: 'Asia/Shanghai', timeStyle: 'short' }).format(since)
  return (
    <p className="note" role="status">
      {t('console.old', { time })}{' '}
      <button type="button" className="link" onClick={retry}>
        {t('shared.retry')}
      </button>
    </p>
  )
}
