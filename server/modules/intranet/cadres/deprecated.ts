/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `listConflictedAccounts`. */
export { listConflictedAccounts as accountsNear } from './file.ts'
/** @deprecated Use `listCadreFacts`. */
export { listCadreFacts as factsOf } from './file.ts'
/** @deprecated Use `includesOwnOrKinFile`. */
export { includesOwnOrKinFile as isNearAny } from './file.ts'
/** @deprecated Use `readCadreFileAudited`. */
export { readCadreFileAudited as look } from './auditedRead.ts'
/** @deprecated Use `listCadreFiles`. */
export { listCadreFiles as filesOf } from './file.ts'
/** @deprecated Use `isOwnOrKinFile`. */
export { isOwnOrKinFile as isNear } from './file.ts'
/** @deprecated Use `createKinResolver`. */
export { createKinResolver as kinAmong } from './relatives.ts'
/** @deprecated Use `listUnitsAndPositions`. */
export { listUnitsAndPositions as unitsOf } from './units.ts'
/** @deprecated Use `logCadreListAccess`. */
export { logCadreListAccess as exported } from './auditedRead.ts'
/** @deprecated Use `exportApprovalForm`. */
export { exportApprovalForm as approvalForm } from './form/approval.ts'
/** @deprecated Use `officeColumns`. */
export { officeColumns as at } from './file.ts'
