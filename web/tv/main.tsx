/** Entry point of the station terminal (远程教育站点). It has no session: the terminal has its own secret. */
import '../shared/polyfills.ts'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import 'virtual:/tokens.css'
import '../shared/faces.css'
import { AppErrorBoundary } from '../shared/AppErrorBoundary.tsx'
import zhShared from '../shared/i18n/zh/shared.json'
import { initTranslations } from '../shared/i18n.ts'
import zhTv from '../shared/media/terminals/i18n/tv.zh.json'
import { requestPersistentStorage } from '../shared/offline/persistence.ts'
import { registerServiceWorker } from '../shared/worker/register.ts'
import { moveFocusWithArrows } from './remote.ts'
import { Terminal } from './terminal.ts'
import { Tv } from './Tv.tsx'
import './tv.css'

async function start(): Promise<void> {
  await initTranslations({ shared: zhShared, tv: zhTv }, async () => ({
    shared: (await import('../shared/i18n/en/shared.json')).default,
    tv: (await import('../shared/media/terminals/i18n/tv.en.json')).default,
  }))
  const root = document.querySelector('#root')
  if (root === null) throw new Error('the page has no root')
  const terminal = await Terminal.open()
  void terminal.run()
  for (const event of ['online', 'offline']) window.addEventListener(event, terminal.wake)
  window.addEventListener('keydown', moveFocusWithArrows)
  createRoot(root).render(
    <StrictMode>
      <AppErrorBoundary home="/tv">
        <Tv terminal={terminal} />
      </AppErrorBoundary>
    </StrictMode>,
  )
}
void start()

// Browsers offer both only over HTTPS: starting without a network, and keeping the films when the disk fills up.
if (window.isSecureContext) {
  void registerServiceWorker('/tv-sw.js', '/tv')
  void requestPersistentStorage()
}

declare global {
  interface TranslationKeys extends KeysOf<{ tv: typeof zhTv }> {}
}
