/** Shows the panel the unit's rectification items from last year and their status. */
import { listLastYear } from '#contract/appraisal/results'
import { useOperation } from '../../../query.ts'
import { ToMend } from './Feedback.tsx'

export function LastYear({ params }: { params: { organisationId: string; sessionId: string } }) {
  const { data } = useOperation(listLastYear, { params })
  return <ToMend items={data?.items ?? []} ofLastYear />
}
