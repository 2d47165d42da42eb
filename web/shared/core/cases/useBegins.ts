/** Which kinds of cases the organisation or agency of one's post writes down itself, as the server says: nobody fills in a form that it would refuse. */
import { listOpenable } from '#contract/core/cases'
import { holds } from '#contract/roles'
import type { Guide } from './said.ts'
import { useOperation } from '../../query.ts'
import { useSession } from '../../session.tsx'

/** Does a counter write it down for somebody who has come? */
export const isServed = ({ begins, of, own, voluntary }: Pick<Guide, 'begins' | 'of' | 'own' | 'voluntary'>): boolean =>
  begins === null && of !== 'organisation' && !own?.asked && !voluntary

export function useBegins(): (kind: { code: string }) => boolean {
  const { post } = useSession()
  const enabled = post !== null && holds(post.role, 'take:case', true)
  const codes = useOperation(listOpenable, { params: { organisationId: post?.organisationId ?? '' } }, { enabled }).data?.codes
  return ({ code }) => codes?.includes(code) === true
}
