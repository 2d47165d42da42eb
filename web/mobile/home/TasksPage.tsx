import type { ReactElement } from 'react'
import { listMyTasks } from '#contract/portal/tasks'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { Empty } from '../../shared/states.tsx'
import { findWorkPage } from '../ui/tabSets.ts'
import { Page } from '../ui/Page.tsx'
import { QueryBoundary } from '../ui/QueryBoundary.tsx'
import { DutyCard } from './DutyCard.tsx'
import { TaskCard } from './TaskCard.tsx'
import { useAgenda } from './useAgenda.ts'
import { useTodos } from './useTodos.ts'

/** The full to-do list (待办事项). It is also the 工作台 of posts whose other work is in the console. */
export function TasksPage(): ReactElement {
  const t = useT()
  const session = useSession()
  const { gatherings, pending: pendingAgenda } = useAgenda()
  const tasks = useOperation(listMyTasks, {})
  // A list that is loading or has failed must not read as empty.
  const pending = pendingAgenda ?? (tasks.data === undefined ? tasks : undefined)
  const todos = useTodos()
  return (
    <Page title={t('mobile.home.urgent')}>
      {pending && <QueryBoundary request={pending}>{() => null}</QueryBoundary>}
      {!pending && todos.length === 0 && <Empty text={t('mobile.home.nothingForMe')} />}
      {todos.length > 0 && <h2>{t('homePage.allOf', { total: todos.length })}</h2>}
      {todos.map((todo) =>
        todo.duty ? <DutyCard key={todo.key} duty={todo.duty} gatherings={gatherings} /> : <TaskCard key={todo.key} turn={todo} />,
      )}
      {findWorkPage(session) !== undefined && (
        <a className="button outline wide" href="/console">
          {t('mobile.home.toConsole')}
        </a>
      )}
    </Page>
  )
}
