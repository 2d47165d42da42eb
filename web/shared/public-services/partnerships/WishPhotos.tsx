import type { ReactElement } from 'react'
import { getCaseFile, getMyCaseFile } from '#contract/core/caseDocuments'
import type { Answers } from '#procedures'
import { callForFile } from '../../client.ts'
import { Attachments } from '../../core/cases/Attachments.tsx'
import type { CaseDetail } from '../../core/cases/caseAnswers.ts'

export interface WishProps {
  /** Null for the resident. */
  organisationId: string | null
  caseDetail: CaseDetail
}

/** Returns the answers of the latest result, unless the community has returned it. */
export const getWishResult = ({ entries }: CaseDetail): Answers =>
  entries.findLast(({ step }) => ['finish', 'fulfil', 'rework'].includes(step))?.answers ?? {}

/** The photos of a wish's result. */
export function WishPhotos({ organisationId, caseDetail }: WishProps): ReactElement {
  const caseId = caseDetail.id
  const fetchPhoto = (fileId: string) =>
    organisationId === null
      ? callForFile(getMyCaseFile, { params: { caseId, fileId } })
      : callForFile(getCaseFile, { params: { organisationId, caseId, fileId } })
  return <Attachments answers={getWishResult(caseDetail)} fetch={fetchPhoto} />
}
