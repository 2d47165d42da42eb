import type { ReactElement } from 'react'
import { useSearchParams } from 'wouter'
import { Icon } from './Icon.tsx'

interface SearchBoxProps {
  label: string
  hint?: string
  autoFocus?: boolean
}

/** Returns the text of the page's `SearchBox`. */
export const useSearchText = (): string => (useSearchParams()[0].get('q') ?? '').trim().slice(0, 40)

/** A search field that keeps its text in the URL, so that the results survive a return from one of them. */
export function SearchBox({ label, hint = label, ...input }: SearchBoxProps): ReactElement {
  const [searchParams, setSearchParams] = useSearchParams()
  return (
    <div className="search-box">
      <Icon name="search" />
      <input
        {...input}
        type="search"
        aria-label={label}
        placeholder={hint}
        maxLength={40}
        value={searchParams.get('q') ?? ''}
        onChange={(event) => setSearchParams({ q: event.target.value }, { replace: true })}
      />
    </div>
  )
}
