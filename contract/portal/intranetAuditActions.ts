import { auditNamesOf } from '../index.ts'
import { innerContracts } from '../intranet.ts'

/** The audit log labels of the intranet's own modules. Extranet code must not import this file (docs/adr/0042). */
export const innerActs = auditNamesOf(innerContracts)
