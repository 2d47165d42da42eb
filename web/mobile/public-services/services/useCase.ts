/** One case and how a step is taken in it: as oneself, or in the name of an organisation. */
import { getCaseFile, getCasePaper, getMyCaseFile, getMyCasePaper } from '#contract/core/caseDocuments'
import { getCase, getMyCase, moveMyCase, takeStep } from '#contract/core/cases'
import type { BodyIn } from '#contract/operation'
import { callForFile } from '../../../shared/client.ts'
import { useAction, useOperation } from '../../../shared/query.ts'

/** Others go on with it while it is looked at. */
const refetchInterval = 5000

/** @param of the organisation; null: one's own case */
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
