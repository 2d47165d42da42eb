import type { ReactNode } from 'react'

/** Renders a URL, such as a film's, as a link. Other values are returned unchanged. */
export const linkify = (value: ReactNode): ReactNode =>
  typeof value === 'string' && /^https?:\/\/\S+$/.test(value) ? (
    <a href={value} target="_blank" rel="noreferrer">
      {value}
    </a>
  ) : (
    value
  )
