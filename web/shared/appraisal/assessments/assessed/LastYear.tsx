/** For the panel: what the unit was to put right a year before, and how it stands. */
import { listLastYear } from '#contract/appraisal/results'
import { useOperation } from '../../../query.ts'
import { ToMend } from './Feedback.tsx'

export function LastYear({ params }: { params: { organisationId: string; sessionId: string } }) {
  const { data } = useOperation(listLastYear, { params })
  return <ToMend items={data?.items ?? []} ofLastYear />
}
