/** Toggles for text size, theme and language. */
import { useT } from '../shared/i18n.ts'
import { LanguageSwitch } from '../shared/LanguageSwitch.tsx'
import { setLargeText, chooseTheme, useLargeText, useTheme } from '../shared/appearance.ts'

export function Switches() {
  const t = useT()
  const [isLargeText, theme] = [useLargeText(), useTheme()]
  return (
    <nav className="switches" aria-label={t('verify.switches.label')}>
      <button type="button" className="text" onClick={() => setLargeText(!isLargeText)}>
        {t(isLargeText ? 'verify.switches.usual' : 'verify.switches.large')}
      </button>
      <button type="button" className="text" onClick={() => chooseTheme(theme === 'dark' ? 'light' : 'dark')}>
        {t(theme === 'dark' ? 'verify.switches.light' : 'verify.switches.dark')}
      </button>
      <LanguageSwitch className="text" />
    </nav>
  )
}
