/**
 * The error boundary around each app, including its sign-in page. Shows a message, a retry button and a home link instead of a blank page.
 */
import { Component, type ReactNode } from 'react'
import { useT } from './i18n.ts'
import { isDownloadError } from './lazyPage.ts'

interface AppErrorBoundaryProps {
  /** Path of the app's home page. */
  home: string
  children: ReactNode
}

interface ErrorState {
  failed: boolean
  /** True if code was not downloaded. */
  isDownload: boolean
}

export class AppErrorBoundary extends Component<AppErrorBoundaryProps, ErrorState> {
  override state: ErrorState = { failed: false, isDownload: false }

  static getDerivedStateFromError(error: unknown): ErrorState {
    return { failed: true, isDownload: isDownloadError(error) }
  }

  override render(): ReactNode {
    return this.state.failed ? <ErrorFallback home={this.props.home} isDownload={this.state.isDownload} /> : this.props.children
  }
}

function ErrorFallback({ home, isDownload }: { home: string; isDownload: boolean }) {
  const t = useT()
  return (
    <main>
      <div className="page-state" role="alert" data-state={isDownload ? 'offline' : 'unexpected'}>
        <h1>{t(isDownload ? 'shared.failed' : 'shared.unexpected.title')}</h1>
        <p>{t(isDownload ? 'shared.notDownloaded' : 'shared.unexpected.text')}</p>
        <button type="button" className="button outline" onClick={() => window.location.reload()}>
          {t('shared.retry')}
        </button>
        <a href={home}>{t('shared.unexpected.home')}</a>
      </div>
    </main>
  )
}
