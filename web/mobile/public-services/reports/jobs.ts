/** Prefetches the timeline and photos of assigned reports, so that field workers have them offline. */
import { useEffect } from 'react'
import { getCaseFile } from '#contract/core/caseDocuments'
import { getReport, listReports } from '#contract/public-services/dispatch'
import { call, callForFile } from '../../../shared/client.ts'
import { useOperation } from '../../../shared/query.ts'
import { drop, type Job, newThing, put, usePocket } from './reportStore.ts'

const mostKept = 20

export const jobId = (caseId: string): string => `job ${caseId}`

/**
 * Loads and caches the reports that wait for an office, earliest deadline first.
 * @param organisationId omitted if the user works at no office
 */
export function useJobs(organisationId = '') {
  const request = useOperation(listReports, { params: { organisationId } }, { enabled: organisationId !== '' })
  const { things } = usePocket()
  const rows = things && request.data?.items
  useEffect(() => {
    if (rows === undefined) return
    const given = rows.filter(({ unitName }) => unitName !== null).slice(0, mostKept)
    const kept = things?.filter((thing): thing is Job => thing.kind === 'job') ?? []
    const fetchAll = async () => {
      for (const { id, report } of kept) if (!given.some((row) => row.id === report.row.id)) await drop(id)
      for (const { id: caseId, entries } of given) {
        if (kept.some(({ report: { row } }) => row.id === caseId && row.entries === entries)) continue
        const params = { organisationId, caseId }
        const report = await call(getReport, { params })
        const files: Job['files'] = {}
        for (const { fileId } of report.story.before) files[fileId] = await callForFile(getCaseFile, { params: { ...params, fileId } })
        await put({ ...newThing(jobId(caseId)), kind: 'job', report, files })
      }
    }
    // When offline, keep the cached reports.
    fetchAll().catch(() => {})
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once for each list
  }, [rows])
  return request
}
