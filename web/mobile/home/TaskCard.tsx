/** One pending task with its action button. */
import { useT } from '../../shared/i18n.ts'
import { useSession } from '../../shared/session.tsx'
import { TaskTitle } from '../../shared/TaskTitle.tsx'
import { PlaceLink } from '../ui/PlaceLink.tsx'
import type { MyTask } from './useMyTasks.ts'

export function TaskCard({ turn: { title, grave, late, note, act, href, postId, onPaper } }: { turn: MyTask }) {
  const t = useT()
  const { post, choosePost } = useSession()
  return (
    <article className="card">
      <h3>
        <TaskTitle title={title} grave={grave} late={late} />
      </h3>
      <p className="quiet">{note}</p>
      <div className="card-acts">
        {href !== null && (
          <PlaceLink href={href} className="button outline small" onClick={() => postId && postId !== post?.id && choosePost(postId)}>
            {act}
          </PlaceLink>
        )}
        {onPaper !== undefined && (
          <button type="button" className={href === null ? 'button small' : 'text'} onClick={onPaper}>
            {t('shared.turn.votedOnPaper')}
          </button>
        )}
      </div>
    </article>
  )
}
