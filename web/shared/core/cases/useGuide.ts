import { getProcedure } from '#contract/core/procedures'
import { useOperation } from '../../query.ts'
import type { CaseShown, Guide } from './said.ts'

/** The forms and words of a case, by the version it was opened under; undefined until both are known. */
export const useGuide = (whole: CaseShown | undefined): Guide | undefined =>
  useOperation(
    getProcedure,
    { params: { code: whole?.procedure ?? '' }, query: whole === undefined ? {} : { version: whole.version } },
    { enabled: whole !== undefined },
  ).data
