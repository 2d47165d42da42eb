import type { Post } from '../../shared/session.tsx'
import type { Overview } from './figures.ts'
import type { Place } from './Head.tsx'

/**
 * Builds breadcrumbs from the post's organisation to the displayed one. Higher organisations are omitted, because the user may not open
 * them.
 * @param here the ID of the requested organisation, whose name is unknown until the data loads
 */
export function trailOf(
  { organisationId, organisationName }: Pick<Post, 'organisationId' | 'organisationName'>,
  here: string,
  shown: Pick<Overview, 'trail' | 'organisationId' | 'shortName'> | undefined,
): Place[] {
  if (shown === undefined) {
    const start = { id: organisationId, name: organisationName }
    return here === organisationId ? [start] : [start, { id: here, name: '…' }]
  }
  const whole = [...shown.trail.filter(({ id }) => id !== shown.organisationId), { id: shown.organisationId, name: shown.shortName }]
  const top = whole.findIndex(({ id }) => id === organisationId)
  return top === -1 ? whole.slice(-1) : whole.slice(top)
}

export function goUp(trail: readonly Place[], go: (to: string, left?: string) => void): void {
  const above = trail.at(-2)
  if (above) go(`/o/${above.id}`, trail.at(-1)?.id)
}
