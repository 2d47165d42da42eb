/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `countVisibleReports`. */
export { countVisibleReports as countSeen } from './measures.ts'
/** @deprecated Use `claimReportFiles`. */
export { claimReportFiles as attach } from './submit.ts'
/** @deprecated Use `getReportRow`. */
export { getReportRow as rowOf } from './row.ts'
/** @deprecated Use `buildReportTimeline`. */
export { buildReportTimeline as storyOf } from './timeline.ts'
/** @deprecated Use `maskReporter`. */
export { maskReporter as unsigned } from './tokens.ts'
/** @deprecated Use `getRoutingRules`. */
export { getRoutingRules as bookOf } from './routingRules.ts'
/** @deprecated Use `reportStateLabel`. */
export { reportStateLabel as stateWords } from './row.ts'
/** @deprecated Use `respondToReport`. */
export { respondToReport as answer } from './track.ts'
/** @deprecated Use `trackReport`. */
export { trackReport as follow } from './track.ts'
/** @deprecated Use `withRecordAccess`. */
export { withRecordAccess as seeing } from './tokens.ts'
/** @deprecated Use `ReportSubmission`. */
export type { ReportSubmission as Sent } from './submit.ts'
