import type { Post } from '../../shared/session.tsx'
import type { Overview } from '../../shared/portal/overview/figures.ts'
import type { Breadcrumb } from './ScreenHeader.tsx'

/**
 * Builds breadcrumbs from the post's organisation to the displayed one. Higher organisations are omitted, because the user may not open
 * them.
 * @param here the ID of the requested organisation, whose name is unknown until the data loads
 */
export function buildBreadcrumbs(
  { organisationId, organisationName }: Pick<Post, 'organisationId' | 'organisationName'>,
  here: string,
  overview: Pick<Overview, 'trail' | 'organisationId' | 'shortName'> | undefined,
): Breadcrumb[] {
  if (overview === undefined) {
    const start = { id: organisationId, name: organisationName }
    return here === organisationId ? [start] : [start, { id: here, name: '…' }]
  }
  const fullPath = [
    ...overview.trail.filter(({ id }) => id !== overview.organisationId),
    { id: overview.organisationId, name: overview.shortName },
  ]
  const top = fullPath.findIndex(({ id }) => id === organisationId)
  return top === -1 ? fullPath.slice(-1) : fullPath.slice(top)
}

export function navigateToParent(trail: readonly Breadcrumb[], navigate: (to: string, left?: string) => void): void {
  const parent = trail.at(-2)
  if (parent) navigate(`/o/${parent.id}`, trail.at(-1)?.id)
}
