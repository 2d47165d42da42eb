/** Shows the panel the unit's rectification items from last year and their status. */
import { listLastYear } from '#contract/appraisal/results'
import { useOperation } from '../../../query.ts'
import { RectificationList } from './Feedback.tsx'

export function LastYearRectifications({ params }: { params: { organisationId: string; sessionId: string } }) {
  const { data } = useOperation(listLastYear, { params })
  return <RectificationList items={data?.items ?? []} ofLastYear />
}
