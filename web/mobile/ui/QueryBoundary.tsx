/** Renders a query's loading state, error or data. */
import type { ReactNode } from 'react'
import type { Problem } from '../../shared/client.ts'
import { Failed, Loading } from '../../shared/states.tsx'

interface QueryBoundaryProps<Data> {
  asked: { data: Data | undefined; error: Problem | null; refetch(): unknown }
  children: (data: Data) => ReactNode
}

export function QueryBoundary<Data>({ asked, children }: QueryBoundaryProps<Data>) {
  if (asked.data !== undefined) return children(asked.data)
  return asked.error ? <Failed problem={asked.error} retry={() => void asked.refetch()} /> : <Loading />
}
