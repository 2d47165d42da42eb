/** Prefetches the timeline and photos of assigned reports, so that field workers have them offline. */
import { useEffect } from 'react'
import { getCaseFile } from '#contract/core/caseDocuments'
import { getReport, listReports } from '#contract/public-services/dispatch'
import { call, callForFile } from '../../../shared/client.ts'
import { useOperation } from '../../../shared/query.ts'
import { deleteReportItem, type CachedReport, newStoredItem, saveReportItem, useReportStore } from './reportStore.ts'

const maxCachedReports = 20

export const assignedReportKey = (caseId: string): string => `job ${caseId}`

/**
 * Loads and caches the reports that wait for an office, earliest deadline first.
 * @param organisationId omitted if the user works at no office
 */
export function useAssignedReports(organisationId = '') {
  const request = useOperation(listReports, { params: { organisationId } }, { enabled: organisationId !== '' })
  const { things } = useReportStore()
  const rows = things && request.data?.items
  useEffect(() => {
    if (rows === undefined) return
    const assigned = rows.filter(({ unitName }) => unitName !== null).slice(0, maxCachedReports)
    const cached = things?.filter((item): item is CachedReport => item.kind === 'job') ?? []
    const fetchAll = async () => {
      for (const { id, report } of cached) if (!assigned.some((row) => row.id === report.row.id)) await deleteReportItem(id)
      for (const { id: caseId, entries } of assigned) {
        if (cached.some(({ report: { row } }) => row.id === caseId && row.entries === entries)) continue
        const params = { organisationId, caseId }
        const report = await call(getReport, { params })
        const files: CachedReport['files'] = {}
        for (const { fileId } of report.story.before) files[fileId] = await callForFile(getCaseFile, { params: { ...params, fileId } })
        await saveReportItem({ ...newStoredItem(assignedReportKey(caseId)), kind: 'job', report, files })
      }
    }
    // When offline, keep the cached reports.
    fetchAll().catch(() => {})
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once for each list
  }, [rows])
  return request
}
