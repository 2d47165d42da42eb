/** A panel that turns its pages by itself, since a wall has no operator. It waits while it has the keyboard focus or the pointer. */
import { type ReactElement, type ReactNode, useEffect, useRef, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'

const pageMilliseconds = 10_000

interface PagedPanelProps<Item> {
  className: string
  title: string
  note: string
  items: readonly Item[]
  pageSize: number
  children: (shown: readonly Item[]) => ReactNode
}

export function PagedPanel<Item>({ className, title, note, items, pageSize, children }: PagedPanelProps<Item>): ReactElement {
  const t = useT()
  const button = useRef<HTMLButtonElement>(null)
  const [turns, setTurns] = useState(0)
  useEffect(() => {
    const timer = setInterval(() => {
      // Only a control counts, because a wall's idle pointer often rests in the middle of the screen.
      const isInUse = button.current?.closest('section')?.querySelector('button:hover, button:focus')
      if (!isInUse) setTurns((before) => before + 1)
    }, pageMilliseconds)
    return () => clearInterval(timer)
  }, [])
  const pages = Math.max(1, Math.ceil(items.length / pageSize))
  const page = turns % pages
  // The last page repeats items rather than leave gaps.
  const start = Math.max(0, Math.min(page * pageSize, items.length - pageSize))
  return (
    <section className={`board-panel ${className}`} aria-label={title}>
      <header>
        <h2>{title}</h2>
        <small>{note}</small>
        {pages > 1 && (
          <button ref={button} type="button" className="next-page" onClick={() => setTurns(turns + 1)}>
            {page + 1}/{pages} <span aria-hidden>›</span>
            <span className="unseen">{t('boards.nextPage')}</span>
          </button>
        )}
      </header>
      {children(items.slice(start, start + pageSize))}
    </section>
  )
}
