import { useEffect, useState } from 'react'
import type { Operation } from '#contract/operation'
import { callForFile, type Input, type Problem } from '../../client.ts'

/** Fetches a file once and returns an object URL for it. Give the component a `key` that changes with the file. */
export function useBytes<O extends Operation>(operation: O, input: Input<O>) {
  const [asked, setAsked] = useState({ input })
  const [got, setGot] = useState<{ url?: string; problem?: Problem }>({})
  useEffect(() => {
    const fetched = callForFile(operation, asked.input).then((file) => URL.createObjectURL(file))
    fetched.then(
      (url) => setGot({ url }),
      (problem: Problem) => setGot({ problem }),
    )
    return () =>
      void fetched.then(
        (url) => URL.revokeObjectURL(url),
        () => {},
      )
  }, [operation, asked])
  return { ...got, again: () => setAsked({ input }) }
}
