/** Loads a case and submits its steps, either as the user or for an organisation. */
import { getCaseFile, getCasePaper, getMyCaseFile, getMyCasePaper } from '#contract/core/caseDocuments'
import { getCase, getMyCase, moveMyCase, takeStep } from '#contract/core/cases'
import type { BodyIn } from '#contract/operation'
import { callForFile } from '../../../shared/client.ts'
import { useAction, useOperation } from '../../../shared/query.ts'

/** Polling interval in milliseconds. Other users may advance the case while the page is open. */
const refetchInterval = 5000

/** @param of the organisation ID, or null for the user's own case */
export function useCase(caseId: string, of: string | null) {
  const there = { organisationId: of ?? '', caseId }
  const own = useOperation(getMyCase, { params: { caseId } }, { refetchInterval, enabled: of === null })
  const theirs = useOperation(getCase, { params: there }, { refetchInterval, enabled: of !== null })
  const moving = useAction(moveMyCase)
  const taking = useAction(takeStep)
  const { busy, problem } = of === null ? moving : taking
  return {
    asked: of === null ? own : theirs,
    busy,
    problem,
    take: (entryId: string, body: BodyIn<typeof takeStep>) =>
      of === null ? moving.run({ params: { caseId, entryId }, body }) : taking.run({ params: { ...there, entryId }, body }),
    file: (fileId: string) =>
      of === null ? callForFile(getMyCaseFile, { params: { caseId, fileId } }) : callForFile(getCaseFile, { params: { ...there, fileId } }),
    paper: (entryId: string) =>
      of === null
        ? callForFile(getMyCasePaper, { params: { caseId, entryId } })
        : callForFile(getCasePaper, { params: { ...there, entryId } }),
  }
}
