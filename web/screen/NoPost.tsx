import { useT } from '../shared/i18n.ts'
import { ScreenFooter } from './ScreenFooter.tsx'

/** Shown if the active post may not see any dashboard. It names the posts that may; the footer offers to switch posts or sign out. */
export function NoPost() {
  const t = useT()
  return (
    <div className="board">
      <main className="notice" data-state="no-post">
        <h1>{t('screen.noPost.title')}</h1>
        <p>{t('screen.noPost.text')}</p>
      </main>
      <ScreenFooter hint={false} />
    </div>
  )
}
