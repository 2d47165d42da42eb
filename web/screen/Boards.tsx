import { listAssessments } from '#contract/appraisal/assessments'
import { holds } from '#contract/roles'
import { useT } from '../shared/i18n.ts'
import { useOperation } from '../shared/query.ts'
import type { Post } from '../shared/session.tsx'
import { Way } from './steer/Way.tsx'

const boards = { party: '~/screen', governance: '~/screen/governance' }
type Board = keyof typeof boards
const desk = '~/screen/desk'

/** Switches between dashboards for the same organisation. Hidden if the post has only one dashboard. */
export function Boards({ post, organisationId, shown }: { post: Post; organisationId: string; shown: Board | 'desk' }) {
  const t = useT()
  const held = useOperation(
    listAssessments,
    { params: { organisationId: post.organisationId } },
    { enabled: holds(post.role, 'run:assessment', true) },
  )
  const assesses = held.data?.items.some(({ state }) => state === 'PUBLISHED' || state === 'BEGUN')
  if (!holds(post.role, 'read:overview')) return null
  return (
    <nav className="boards" aria-label={t('screen.boards.title')}>
      {(Object.keys(boards) as Board[]).map((board) => (
        <Way key={board} to={`${boards[board]}/o/${organisationId}`} aria-current={board === shown ? 'page' : undefined}>
          {t(`screen.boards.${board}`)}
        </Way>
      ))}
      {(shown === 'desk' || assesses === true) && (
        <Way to={desk} aria-current={shown === 'desk' ? 'page' : undefined}>
          {t('screen.boards.desk')}
        </Way>
      )}
    </nav>
  )
}
