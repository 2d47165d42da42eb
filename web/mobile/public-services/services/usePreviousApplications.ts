/** Prefill data from the user's earlier applications. It is read from their own cases and not stored separately. */
import { useState } from 'react'
import { getMyCase, listMyCases } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import { kindOf, getPersonAnswers, type Person } from '#procedures'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import type { CaseRow } from './CaseRows.tsx'

export interface PreviousApplications {
  /** The area code of the user's home. */
  area?: string | undefined
  self?: Person | undefined
  /** The user's open cases of this procedure. */
  running: readonly CaseRow[]
}

const hasSettled = ({ data, isFetched }: { data: unknown; isFetched: boolean }) => data !== undefined || isFetched

/**
 * Returns undefined until the queries have finished or failed. After that the value never changes.
 * @param enabled true if the user applies for themselves
 */
export function usePreviousApplications(code: string, enabled: boolean): PreviousApplications | undefined {
  const { me } = useSession()
  const [applied, setApplied] = useState<PreviousApplications | undefined>(enabled ? undefined : { running: [] })
  const queryOptions = { enabled: applied === undefined }
  const [myCases, procedures] = [useOperation(listMyCases, {}, queryOptions), useOperation(listProcedures, {}, queryOptions)]
  const ofPlace = ['service', 'life', ...(procedures.data?.items ?? []).flatMap((kind) => (kind.of === 'place' ? [kind.code] : []))]
  const rows = (myCases.data?.items ?? []).filter(({ procedure }) => ofPlace.includes(kindOf(procedure)))
  const last = rows.find(({ name }) => name === me.name) ?? rows[0]
  const lastCase = useOperation(getMyCase, { params: { caseId: last?.id ?? '' } }, { enabled: queryOptions.enabled && last !== undefined })
  if (applied === undefined && hasSettled(myCases) && hasSettled(procedures) && (last === undefined || hasSettled(lastCase))) {
    const people = (lastCase.data?.entries ?? []).flatMap(({ answers }) => getPersonAnswers(answers))
    setApplied({
      area: lastCase.data?.areaCode,
      self: people.findLast(([, { name }]) => name === me.name)?.[1],
      running: rows.filter(({ procedure, ended }) => procedure === code && ended !== true),
    })
  }
  return applied
}
