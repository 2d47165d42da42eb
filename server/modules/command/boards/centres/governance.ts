import type { CentreOf } from '#contract/command/boardCentres'
import { listPublicFixes } from '#modules/public-services/reports'
import { categoryOf } from '#procedures/reports'
import type { Source } from '../widgets/widget.ts'

const maxReports = 6

/** Reads residents' reports with their photos before and after the fix. Every viewer gets only what the public gets. */
export async function readGovernanceCentre({ ctx, place: { areaCode } }: Source): Promise<CentreOf<'governance'>> {
  const fixes = areaCode === null ? [] : await listPublicFixes(ctx, areaCode, maxReports)
  return { kind: 'governance', reports: fixes.map((fix) => ({ ...fix, category: categoryOf(fix.category).words })) }
}
