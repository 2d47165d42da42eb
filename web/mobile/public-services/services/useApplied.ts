/** Prefill data from the user's earlier applications. It is read from their own cases and not stored separately. */
import { useState } from 'react'
import { getMyCase, listMyCases } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import { kindOf, peopleIn, type Person } from '#procedures'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import type { CaseRow } from './CaseRows.tsx'

export interface Applied {
  /** The area code of the user's home. */
  area?: string | undefined
  self?: Person | undefined
  /** The user's open cases of this procedure. */
  running: readonly CaseRow[]
}

const isAnswered = ({ data, isFetched }: { data: unknown; isFetched: boolean }) => data !== undefined || isFetched

/**
 * Returns undefined until the queries have finished or failed. After that the value never changes.
 * @param enabled true if the user applies for themselves
 */
export function useApplied(code: string, enabled: boolean): Applied | undefined {
  const { me } = useSession()
  const [applied, setApplied] = useState<Applied | undefined>(enabled ? undefined : { running: [] })
  const asks = { enabled: applied === undefined }
  const [mine, kinds] = [useOperation(listMyCases, {}, asks), useOperation(listProcedures, {}, asks)]
  const ofPlace = ['service', 'life', ...(kinds.data?.items ?? []).flatMap((kind) => (kind.of === 'place' ? [kind.code] : []))]
  const rows = (mine.data?.items ?? []).filter(({ procedure }) => ofPlace.includes(kindOf(procedure)))
  const last = rows.find(({ name }) => name === me.name) ?? rows[0]
  const whole = useOperation(getMyCase, { params: { caseId: last?.id ?? '' } }, { enabled: asks.enabled && last !== undefined })
  if (applied === undefined && isAnswered(mine) && isAnswered(kinds) && (last === undefined || isAnswered(whole))) {
    const people = (whole.data?.entries ?? []).flatMap(({ answers }) => peopleIn(answers))
    setApplied({
      area: whole.data?.areaCode,
      self: people.findLast(([, { name }]) => name === me.name)?.[1],
      running: rows.filter(({ procedure, ended }) => procedure === code && ended !== true),
    })
  }
  return applied
}
