import { getProcedure } from '#contract/core/procedures'
import { useOperation } from '../../query.ts'
import type { CaseDetail, Guide } from './caseAnswers.ts'

/** Loads the forms and labels of the procedure version that a case was opened under. Returns undefined while loading. */
export const useGuide = (caseDetail: CaseDetail | undefined): Guide | undefined =>
  useOperation(
    getProcedure,
    { params: { code: caseDetail?.procedure ?? '' }, query: caseDetail === undefined ? {} : { version: caseDetail.version } },
    { enabled: caseDetail !== undefined },
  ).data
