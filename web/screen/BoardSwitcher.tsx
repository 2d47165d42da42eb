import { listAssessments } from '#contract/appraisal/assessments'
import { listAnalyses } from '#contract/data/analytics'
import { holds } from '#contract/roles'
import { useT } from '../shared/i18n.ts'
import { useOperation } from '../shared/query.ts'
import type { Post } from '../shared/session.tsx'
import { ScreenLink } from './steer/ScreenLink.tsx'

const boardPaths = { party: '~/screen', governance: '~/screen/governance' }
type Board = keyof typeof boardPaths
const deskPath = '~/screen/desk'

/** Switches between dashboards for the same organisation. Hidden if the post has only one dashboard. */
export function BoardSwitcher({ post, organisationId, shown }: { post: Post; organisationId: string; shown: Board | 'desk' | 'analyses' }) {
  const t = useT()
  const assessments = useOperation(
    listAssessments,
    { params: { organisationId: post.organisationId } },
    { enabled: holds(post.role, 'run:assessment', true) },
  )
  const hasActiveAssessment = assessments.data?.items.some(({ state }) => state === 'PUBLISHED' || state === 'BEGUN')
  const pinned = useOperation(listAnalyses, { query: { pinnedTo: 'SCREEN' } }).data?.items ?? []
  const hasAnalyses = shown === 'analyses' || pinned.length > 0
  const boards: Board[] = holds(post.role, 'read:overview') ? ['party', 'governance'] : ['governance']
  if (boards.length === 1 && !hasAnalyses) return null
  return (
    <nav className="boards" aria-label={t('screen.boards.title')}>
      {boards.map((board) => (
        <ScreenLink key={board} to={`${boardPaths[board]}/o/${organisationId}`} aria-current={board === shown ? 'page' : undefined}>
          {t(`screen.boards.${board}`)}
        </ScreenLink>
      ))}
      {hasAnalyses && (
        <ScreenLink to="~/screen/analyses" aria-current={shown === 'analyses' ? 'page' : undefined}>
          {t('screen.boards.analyses')}
        </ScreenLink>
      )}
      {(shown === 'desk' || hasActiveAssessment === true) && (
        <ScreenLink to={deskPath} aria-current={shown === 'desk' ? 'page' : undefined}>
          {t('screen.boards.desk')}
        </ScreenLink>
      )}
    </nav>
  )
}
