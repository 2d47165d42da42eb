/** Export jobs (导出任务): large Excel exports that a worker writes in the background, and that only their requester can download. */
import { z } from 'zod'
import { type Access, operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Done, Id, idParams, Moment, Sentence } from '../schemas.ts'

export const exportStates = vocabulary({
  WAITING: { zh: '待生成', en: 'Queued' },
  WORKING: { zh: '生成中', en: 'In progress' },
  READY: { zh: '已生成', en: 'Ready' },
  FAILED: { zh: '生成失败', en: 'Failed' },
})

export const exportLimits = {
  /** With `onlyIfLarge`, an export of up to this many rows gets no job. */
  directRows: 5000,
  /** Unfinished jobs per person. */
  active: 2,
  /** Finished and unfinished jobs per person. */
  kept: 20,
  /** How long a file is kept. */
  days: 3,
} as const

export const ExportJob = z.object({
  id: Id,
  /** The id of the operation that downloads the same file directly. */
  kind: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  title: Sentence,
  state: z.enum(exportStates),
  /** Rows written so far, and in total. The total is an estimate until the job is ready. */
  done: z.int(),
  total: z.int(),
  bytes: z.int().nullable(),
  failure: Sentence.nullable(),
  createdAt: Moment,
  /** When the job and its file are deleted. */
  expiresAt: Moment,
})

/** An object literal, so that the browser build strips its schemas. */
const exportJobParts = {
  method: 'PUT',
  body: z.strictObject({ onlyIfLarge: z.boolean().default(false) }),
  /** `job` is null if `onlyIfLarge` is set and the export is small. Then use the direct download. */
  returns: z.object({ job: ExportJob.nullable() }),
  fails: ['ID_TAKEN', 'AGREEMENT_NEEDED', 'PROOF_NEEDED', 'TOO_MANY_EXPORTS', 'BUSY'],
} as const

/**
 * The shared parts of an operation that starts an export job. The job has the access rule, approval and content of the direct download.
 * Add `id`, `summary`, and the download's `params` (with `exportId`) and `query`.
 */
export const exportJobFor = ({ path, access }: { path: string; access: Access }) => ({
  ...exportJobParts,
  path: `${path}/exports/:exportId`,
  access: { ...access, afterEnd: true } as Access,
})

/** Newest first. */
export const listExports = operation({
  id: 'exports.listExports',
  method: 'GET',
  path: '/me/exports',
  summary: { zh: '查询本人的导出任务', en: 'List my export jobs' },
  access: { self: true },
  returns: z.object({ items: z.array(ExportJob) }),
})

/** The caller must still hold the post in which they started the job. Supports `Range`. */
export const getExportFile = operation({
  id: 'exports.getExportFile',
  method: 'GET',
  path: '/me/exports/:exportId/file',
  summary: { zh: '下载导出文件', en: 'Download the file of an export job' },
  access: { self: true },
  params: idParams('exportId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'NOT_READY', 'NOT_ALLOWED', 'PROOF_NEEDED'],
})

export const deleteExport = operation({
  id: 'exports.deleteExport',
  method: 'DELETE',
  path: '/me/exports/:exportId',
  summary: { zh: '取消导出任务或删除导出文件', en: 'Cancel an export job or delete its file' },
  access: { self: true },
  params: idParams('exportId'),
  returns: Done,
})

export const apiTag = { name: 'exports', description: '导出任务 / Export jobs' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'exports.getExportFile': { zh: '下载导出文件', en: 'Download an exported file' },
}
