import { auditNamesOf, contracts } from '../index.ts'

/**
 * The extranet's audit log labels, collected from each contract's `auditNames`. Every event (`ctx.happened`) and every audited read needs one;
 * a test lists those that are missing.
 */
export const acts = auditNamesOf(contracts)
