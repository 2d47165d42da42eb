import { getProcedure } from '#contract/core/procedures'
import { useOperation } from '../../query.ts'
import type { CaseShown, Guide } from './said.ts'

/** Loads the forms and labels of the procedure version that a case was opened under. Returns undefined while loading. */
export const useGuide = (whole: CaseShown | undefined): Guide | undefined =>
  useOperation(
    getProcedure,
    { params: { code: whole?.procedure ?? '' }, query: whole === undefined ? {} : { version: whole.version } },
    { enabled: whole !== undefined },
  ).data
