/**
 * The error boundary around each app, including its sign-in page. Shows a message, a retry button and a home link instead of a blank page.
 */
import { Component, type ReactNode } from 'react'
import { useT } from './i18n.ts'

interface AppErrorBoundaryProps {
  /** Path of the app's home page. */
  home: string
  children: ReactNode
}

export class AppErrorBoundary extends Component<AppErrorBoundaryProps, { failed: boolean }> {
  override state = { failed: false }

  static getDerivedStateFromError() {
    return { failed: true }
  }

  override render(): ReactNode {
    return this.state.failed ? <ErrorFallback home={this.props.home} /> : this.props.children
  }
}

function ErrorFallback({ home }: { home: string }) {
  const t = useT()
  return (
    <main>
      <div className="page-state" role="alert" data-state="unexpected">
        <h1>{t('shared.unexpected.title')}</h1>
        <p>{t('shared.unexpected.text')}</p>
        <button type="button" className="button outline" onClick={() => window.location.reload()}>
          {t('shared.retry')}
        </button>
        <a href={home}>{t('shared.unexpected.home')}</a>
      </div>
    </main>
  )
}
