import { useEffect, useState } from 'react'
import type { Operation } from '#contract/operation'
import { callForFile, type Input, type Problem } from '../../client.ts'

/** Fetches a file once and returns an object URL for it. Give the component a `key` that changes with the file. */
export function useFileUrl<O extends Operation>(operation: O, input: Input<O>) {
  const [request, setRequest] = useState({ input })
  const [result, setResult] = useState<{ url?: string; problem?: Problem }>({})
  useEffect(() => {
    const fetched = callForFile(operation, request.input).then((file) => URL.createObjectURL(file))
    fetched.then(
      (url) => setResult({ url }),
      (problem: Problem) => setResult({ problem }),
    )
    return () =>
      void fetched.then(
        (url) => URL.revokeObjectURL(url),
        () => {},
      )
  }, [operation, request])
  return { ...result, again: () => setRequest({ input }) }
}
