import type { ReactNode } from 'react'
import { useLargeText } from '../../shared/appearance.ts'
import { useT } from '../../shared/i18n.ts'
import { useSession } from '../../shared/session.tsx'
import { TaskTitle } from '../../shared/TaskTitle.tsx'
import { today } from '../ui/days.ts'
import { PlaceLink } from '../ui/PlaceLink.tsx'
import { ReadAloud } from '../ui/ReadAloud.tsx'
import { Section } from '../ui/Section.tsx'
import { chooseHomeTodos } from './chooseHomeTodos.ts'
import { useTodos } from './useTodos.ts'

interface TodoSummaryProps {
  limit: number
  /** The gathering on the lead card, which is not repeated here. */
  leadId?: string | undefined
}

/** The first lines of the to-do list, each with its action. */
export function TodoSummary({ limit, leadId }: TodoSummaryProps): ReactNode {
  const t = useT()
  const isLargeText = useLargeText()
  const { post, choosePost } = useSession()
  const todos = useTodos()
  const shown = chooseHomeTodos(
    todos.filter(({ key }) => key !== leadId),
    isLargeText ? 1 : limit,
    today(),
  )
  if (shown.length === 0) return null
  return (
    <Section title={t('mobile.home.urgent')} more="/tasks" total={todos.length}>
      {shown.map(({ key, title, grave, late, note, summary = note, href, act, postId }) => (
        <article key={key} className="todo-line">
          <div>
            <h3>
              <TaskTitle title={title} grave={grave} late={late} />
            </h3>
            <small>{summary}</small>
          </div>
          <PlaceLink href={href ?? '/tasks'} onClick={() => postId && postId !== post?.id && choosePost(postId)}>
            <span>{href === null ? t('mobile.duty.look') : act}</span>
          </PlaceLink>
        </article>
      ))}
      {isLargeText && <ReadAloud text={[t('mobile.home.urgent'), ...shown.flatMap(({ title, note }) => [title, note])].join('\n')} />}
    </Section>
  )
}
