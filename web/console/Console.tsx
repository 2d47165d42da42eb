/** The desktop app for offices: the organisation tree on the left, the current page in the middle, and a detail pane on the right. */
import { type ComponentType, Fragment, lazy, type ReactNode, Suspense } from 'react'
import { useBranding } from '../shared/branding.tsx'
import { useT } from '../shared/i18n.ts'
import { LocalRules } from '../shared/localRules.ts'
import { SessionGate } from '../shared/session.tsx'
// Shared styles come before the pages' own styles, because the last of two equal rules wins.
import './console.css'
import './ui/field/field.css'
import './ui/list/list.css'
import './party-life/meetings/gathering/gathering.css'
import { isOfflineEnabled, ConsoleOfflineSync } from './core/cases/counter/offlineMode.ts'
import { Frame } from './frame/Frame.tsx'
import { findInitialPost } from './frame/initialPost.ts'
import { ThemeProvider } from './frame/ThemeProvider.tsx'
import { ToastProvider } from './ui/toast.tsx'

const FirstRun = lazy(async () => ({ default: (await import('./administration/setup/FirstRun.tsx')).FirstRun }))

/** Returns the token from the link that `npm run setup` prints, if the user opened that link. */
const setupToken = (): string | undefined =>
  location.pathname === '/console/setup' ? /^#token=([\w-]+)/.exec(location.hash)?.[1] : undefined

// Pasting a new link over an old one changes only the fragment, which does not load the page.
window.addEventListener('hashchange', () => setupToken() !== undefined && location.reload())

/** @param around wraps all pages after sign-in, so that another build can extend the console */
export function Console({ around: Around = Fragment }: { around?: ComponentType<{ children: ReactNode }> }) {
  const t = useT()
  const { needsSetup } = useBranding()
  const token = setupToken()
  if (token !== undefined)
    return (
      <ThemeProvider>
        <Suspense>
          <FirstRun token={token} />
        </Suspense>
      </ThemeProvider>
    )
  return (
    <ThemeProvider>
      <SessionGate
        face="console"
        prefers={(post, _index, posts) => post === findInitialPost(posts)}
        signInNotice={needsSetup && <p className="note">{t('console.needsSetup')}</p>}
      >
        <LocalRules />
        {isOfflineEnabled() && <ConsoleOfflineSync />}
        <ToastProvider>
          <Around>
            <Frame />
          </Around>
        </ToastProvider>
      </SessionGate>
    </ThemeProvider>
  )
}
