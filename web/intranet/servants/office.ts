import { listUnits } from '#contract/intranet/cadres'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import './servants.css'

/** Returns the office of the active post, and its units as filter options. */
export function useOffice() {
  const organisationId = useSession().post?.organisationId ?? ''
  const request = useOperation(listUnits, { params: { organisationId } })
  const units = request.data?.units ?? []
  const nameOf = (unitId: string | null) => units.find(({ id }) => id === unitId)?.name ?? '—'
  return { organisationId, asked: request, units: { options: units.map(({ id }) => id), nameOf } }
}
