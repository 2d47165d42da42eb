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
  const organisationParams = { organisationId: of ?? '', caseId }
  const ownRequest = useOperation(getMyCase, { params: { caseId } }, { refetchInterval, enabled: of === null })
  const organisationRequest = useOperation(getCase, { params: organisationParams }, { refetchInterval, enabled: of !== null })
  const ownStep = useAction(moveMyCase)
  const organisationStep = useAction(takeStep)
  const { busy, problem } = of === null ? ownStep : organisationStep
  return {
    asked: of === null ? ownRequest : organisationRequest,
    busy,
    problem,
    take: (entryId: string, body: BodyIn<typeof takeStep>) =>
      of === null
        ? ownStep.run({ params: { caseId, entryId }, body })
        : organisationStep.run({ params: { ...organisationParams, entryId }, body }),
    file: (fileId: string) =>
      of === null
        ? callForFile(getMyCaseFile, { params: { caseId, fileId } })
        : callForFile(getCaseFile, { params: { ...organisationParams, fileId } }),
    paper: (entryId: string) =>
      of === null
        ? callForFile(getMyCasePaper, { params: { caseId, entryId } })
        : callForFile(getCasePaper, { params: { ...organisationParams, entryId } }),
  }
}
