import { type ReactElement, useState } from 'react'
import { listProcedures } from '#contract/core/procedures'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { actionableNotificationsQuery, type PendingTask, usePendingTasks } from '../../shared/tasks.ts'
import { TaskTitle } from '../../shared/TaskTitle.tsx'
import { PlaceLink } from '../ui/PlaceLink.tsx'
import { QueryBoundary } from '../ui/QueryBoundary.tsx'
import { findTaskKind, splitTasks } from './taskGroups.ts'

/**
 * 待办事项: the five most urgent tasks, and the rest counted by kind. A count opens its tasks.
 * @param quiet hides the section when there are no tasks, for pages that have other content
 */
export function TaskSection({ quiet }: { quiet: boolean }): ReactElement | null {
  const t = useT()
  const { post } = useSession()
  // Hide voting tasks. Members vote on their own phones, so that others see neither the vote nor that a member votes on paper.
  const tasks = usePendingTasks().filter(({ votes }) => !votes)
  const procedures = useOperation(listProcedures, {}, { staleTime: 60_000 })
  const notifications = useOperation(listNotifications, actionableNotificationsQuery)
  const ownTasks = useOperation(listMyTasks, {})
  // The list waits for all its parts. Otherwise rows would move under the pointer, and a failed part would read as no tasks.
  const request = [ownTasks, notifications].find(({ data }) => data === undefined) ?? (procedures.isLoading ? procedures : ownTasks)
  const [opened, setOpened] = useState<readonly string[]>([])
  if (quiet && request.data !== undefined && tasks.length === 0) return null
  const { first, groups } = splitTasks(tasks, (task) =>
    t(findTaskKind(task, post?.organisationId ?? '', procedures.data?.items ?? []) ?? 'overview.tasks.other'),
  )
  const toggle = (name: string) => setOpened(opened.includes(name) ? opened.filter((each) => each !== name) : [...opened, name])
  const late = tasks.filter((task) => task.late !== undefined).length
  return (
    <section aria-labelledby="turns">
      <header className="task-head">
        <h2 id="turns">{t('console.today.turns')}</h2>
        {tasks.length > 0 && <span className="quiet">{t('overview.tasks.total', { value: tasks.length })}</span>}
        {late > 0 && <span className="late">{t('overview.tasks.late', { value: late })}</span>}
      </header>
      <QueryBoundary<unknown> request={request}>
        {() =>
          tasks.length === 0 ? (
            <p className="quiet">{t('console.today.noTurns')}</p>
          ) : (
            <div className="task-groups">
              <ul className="to-do">
                {first.map((task, n) => (
                  <TaskRow key={task.key} task={task} isNext={n === 0} />
                ))}
              </ul>
              {groups.size > 0 && (
                <p className="task-counts">
                  {t('overview.tasks.rest', { value: tasks.length - first.length })}
                  {[...groups].map(([name, own]) => (
                    <button key={name} type="button" className="chip" aria-expanded={opened.includes(name)} onClick={() => toggle(name)}>
                      {name} <b>{own.length}</b>
                    </button>
                  ))}
                </p>
              )}
              {[...groups].map(
                ([name, own]) =>
                  opened.includes(name) && (
                    <div key={name}>
                      <h3>{name}</h3>
                      <ul className="to-do">
                        {own.map((task) => (
                          <TaskRow key={task.key} task={task} isNext={false} />
                        ))}
                      </ul>
                    </div>
                  ),
              )}
            </div>
          )
        }
      </QueryBoundary>
    </section>
  )
}

function TaskRow({ task: { title, grave, late, note, act, href, postId }, isNext }: { task: PendingTask; isNext: boolean }): ReactElement {
  const { post, choosePost } = useSession()
  return (
    <li>
      <div>
        <b>
          <TaskTitle title={title} grave={grave} late={late} />
        </b>
        <p>{note}</p>
      </div>
      {href !== null && (
        <PlaceLink
          href={href}
          className={isNext ? 'button' : 'task-link'}
          onClick={() => postId && postId !== post?.id && choosePost(postId)}
        >
          {act}
        </PlaceLink>
      )}
    </li>
  )
}
