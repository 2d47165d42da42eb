/**
 * Asks the server which procedures the current post's organisation or agency may open, so that users are not offered a form that would be
 * rejected.
 */
import { listOpenable } from '#contract/core/cases'
import { holds } from '#contract/roles'
import type { Guide } from './caseAnswers.ts'
import { useOperation } from '../../query.ts'
import { useOptionalSession } from '../../session.tsx'

/** Returns whether a counter can file this procedure on behalf of a visitor. */
export const isCounterProcedure = ({ begins, of, own, voluntary }: Pick<Guide, 'begins' | 'of' | 'own' | 'voluntary'>): boolean =>
  begins === null && of !== 'organisation' && !own?.asked && !voluntary

export function useCanOpenCase(): (kind: { code: string }) => boolean {
  const post = useOptionalSession()?.post ?? null
  const enabled = post !== null && holds(post.role, 'handle:content', true)
  const codes = useOperation(listOpenable, { params: { organisationId: post?.organisationId ?? '' } }, { enabled }).data?.codes
  return ({ code }) => codes?.includes(code) === true
}
