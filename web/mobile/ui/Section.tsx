import { type ReactElement, type ReactNode, useId } from 'react'
import { Link } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { Icon } from './Icon.tsx'

interface SectionProps {
  title: string
  /** The address of the full list, and its length. */
  more?: string | undefined
  total?: number
  children: ReactNode
}

/** A card with a heading. */
export function Section({ title, more, total, children }: SectionProps): ReactElement {
  const t = useT()
  const id = useId()
  return (
    <section className="card titled-card" aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
        {more !== undefined && (
          <Link href={more} aria-describedby={id}>
            {total === undefined ? t('homePage.more') : t('homePage.allOf', { total })}
            <Icon name="forward" />
          </Link>
        )}
      </header>
      {children}
    </section>
  )
}
