import { useEffect, useState } from 'react'

const debounceMilliseconds = 250

/** Debounces the search text, to avoid a request for every keystroke on a weak network. */
export function useDebounced(typed: string): string {
  const [debounced, setDebounced] = useState(typed)
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(typed), debounceMilliseconds)
    return () => clearTimeout(timer)
  }, [typed])
  return debounced
}
