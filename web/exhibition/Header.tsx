import type { ReactElement, ReactNode } from 'react'
import { setLargeText, useLargeText } from '../shared/appearance.ts'
import { useT } from '../shared/i18n.ts'
import { LanguageSwitch } from '../shared/LanguageSwitch.tsx'

/** The page's title, with the switches for text size and language. */
export function Header({ title, children }: { title: string; children?: ReactNode }): ReactElement {
  const t = useT()
  const isLargeText = useLargeText()
  return (
    <header className="hall-header">
      <nav aria-label={t('halls.menu')}>
        <span>{children}</span>
        <button type="button" aria-pressed={isLargeText} onClick={() => setLargeText(!isLargeText)}>
          {t('halls.largeText')}
        </button>
        <LanguageSwitch />
      </nav>
      <h1>{title}</h1>
    </header>
  )
}
