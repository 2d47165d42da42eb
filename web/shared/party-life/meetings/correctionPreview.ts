import { previewGatheringCorrection } from '#contract/party-life/record'
import type { PreviewRequest } from '../../form/CorrectionPreview.tsx'
import { useOperation } from '../../query.ts'
import type { Gathering } from './gathering.ts'

/**
 * Loads what voiding a record, or correcting its day, would change.
 * @param query empty for voiding; undefined while neither is chosen
 */
export function useCorrectionPreview(
  { organisationId, id }: Gathering,
  query: { heldOn?: string } | undefined,
): PreviewRequest | undefined {
  const input = { params: { organisationId, gatheringId: id }, query: query ?? {} }
  const request = useOperation(previewGatheringCorrection, input, { enabled: query !== undefined, staleTime: 0 })
  return query && request
}
