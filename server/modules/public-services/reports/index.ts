/**
 * Residents' issue reports (随手拍), from submission to confirmation. Each is a case; this module adds its location, unit and tracking
 * tokens.
 */
import { caseStepsHook } from '#modules/core/cases'
import { lazySeed, type Module } from '#platform'
import { purgeReporterDataJob, purgeUnusedFilesJob, notifyReportersJob } from './jobs.ts'
import { measures } from './measures.ts'
import { routes } from './routes.ts'
import { complaintHooks, reportHooks } from './steps.ts'
import { tables } from './tables.ts'
import { listRevealTasks } from './revealReporter.ts'
import { endWhistlesJob, whistleHooks } from './whistle.ts'
import { reportsSubject } from './subject.ts'

export { getRoutingRules } from './routingRules.ts'
export { claimReportFiles, fileReport, type ReportSubmission } from './submit.ts'
export { respondToReport, trackReport } from './track.ts'
export { sendLink } from './jobs.ts'
export { countedAt as reportsCountedAt, countOverdueReports, countVisibleReports, figuresOf as reportFiguresOf } from './measures.ts'
export { selectOpenReports } from './mapLayer.ts'
export { withMergedText } from './merge.ts'
export { isOfMonth } from './statistics.ts'
export { findArea, isCentre } from './places.ts'
export { findDelisted, isShownIn, listPublicFixes, type PublicReport, readPublic } from './public.ts'
export { dueAt, getReportRow, reportStateLabel } from './row.ts'
export { buildReportTimeline } from './timeline.ts'
export { hashOfSecret, type Keys, type Reporter, withRecordAccess, type Token, maskReporter } from './tokens.ts'

export const reports: Module = {
  name: 'reports',
  tables,
  handlers: routes,
  subjects: [reportsSubject],
  tasks: listRevealTasks,
  measures,
  hooks: [
    caseStepsHook.implement('report', reportHooks),
    caseStepsHook.implement('whistle', whistleHooks),
    caseStepsHook.implement('complaint', complaintHooks),
  ],
  jobs: (services) => [notifyReportersJob(services), endWhistlesJob(services), purgeReporterDataJob, purgeUnusedFilesJob],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedHistory: async (ctx, services) => {
    await (await import('./demo/history.ts')).seedHistory(ctx, services)
    await (await import('./demo/publishedFixes.ts')).seedPublishedFixes(ctx, services)
  },
}
export * from './deprecated.ts'
