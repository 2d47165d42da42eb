/** Shown when a colleague has saved or submitted the open draft. Nothing is overwritten until the user chooses. */
import { Button } from 'antd'
import { useLocation } from 'wouter'
import { putDraft } from '#contract/media/newsEditing'
import { call } from '../../../../shared/client.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Differences } from '../Differences.tsx'
import { editorPath } from '../paths.ts'
import { type Content, type DraftSession, isEditable, type SavedDraft } from './draftSession.ts'
import { requestId } from '../../../../shared/requestId.ts'

interface SaveConflictProps {
  session: DraftSession
  mine: Content
  theirs: SavedDraft
  /** Called when the session's content has become the colleague's. */
  onReplaced: () => void
}

const scrollIntoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'center' })

export function SaveConflict({ session, mine, theirs, onReplaced }: SaveConflictProps) {
  const t = useT()
  const [, navigate] = useLocation()
  const { organisationId } = theirs
  const savingCopy = useAsyncAction(async (articleId: string) => {
    await session.uploadFiles(mine)
    await call(putDraft, { params: { organisationId, articleId }, body: { version: 0, content: mine } })
    session.resolveConflict('theirs')
    navigate(editorPath(articleId))
  })
  function takeTheirs(): void {
    session.resolveConflict('theirs')
    onReplaced()
  }
  return (
    <section className="card wait-edge" ref={scrollIntoView}>
      <p role="alert">{t(isEditable(theirs) ? 'newsroom.conflict.saved' : 'newsroom.conflict.submitted', { name: theirs.editorName })}</p>
      <Differences organisationId={organisationId} before={theirs.content} after={mine} />
      <FormError problem={savingCopy.problem} />
      <div className="buttons">
        <Button type="primary" loading={savingCopy.busy} onClick={() => void savingCopy.run(requestId('copy', mine)).catch(() => {})}>
          {t('newsroom.conflict.keepBoth')}
        </Button>
        {isEditable(theirs) && <Button onClick={() => session.resolveConflict('mine')}>{t('newsroom.conflict.keepMine')}</Button>}
        <Button onClick={takeTheirs}>{t('newsroom.conflict.takeTheirs')}</Button>
      </div>
    </section>
  )
}
