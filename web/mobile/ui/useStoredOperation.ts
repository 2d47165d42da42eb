import { useEffect } from 'react'
import type { Operation, ReturnsOf } from '#contract/operation'
import type { Input, Problem } from '../../shared/client.ts'
import { useOperation } from '../../shared/query.ts'
import { useEncryptedValue } from './useEncryptedValue.ts'

interface StoredQuery<Data> {
  data: Data | undefined
  error: Problem | null
  refetch: () => unknown
}

/**
 * Like `useOperation`, but keeps the last response on the device, and returns it while the server cannot be reached. Use it for a page
 * that must work offline once it has been opened, and that the sync's snapshot does not hold.
 */
export function useStoredOperation<O extends Operation>(operation: O, input: Input<O>): StoredQuery<ReturnsOf<O>> {
  const { data, error, refetch } = useOperation(operation, input)
  const { value, keep } = useEncryptedValue<ReturnsOf<O>>(`response ${operation.id} ${JSON.stringify(input)}`)
  useEffect(() => {
    if (data !== undefined) keep(data)
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `keep` is a new function on every render
  }, [data])
  const isRefused = error !== null && error.code !== 'OFFLINE' && error.status < 500
  return { data: data ?? (isRefused ? undefined : (value ?? undefined)), error, refetch }
}
