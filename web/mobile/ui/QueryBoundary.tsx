/** Renders a query's loading state, error or data. */
import type { ReactNode } from 'react'
import type { Problem } from '../../shared/client.ts'
import { Failed, Loading } from '../../shared/states.tsx'

interface QueryBoundaryProps<Data> {
  request: { data: Data | undefined; error: Problem | null; refetch(): unknown }
  children: (data: Data) => ReactNode
}

export function QueryBoundary<Data>({ request, children }: QueryBoundaryProps<Data>) {
  if (request.data !== undefined) return children(request.data)
  return request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />
}
