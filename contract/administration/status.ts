/** System status 系统状态: failed jobs, lag, undelivered messages, disk space and the last backup. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { idParams } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { topAdministrators } from './installation.ts'

export const statusChecks = vocabulary({
  failedJobs: { zh: '失败任务', en: 'Failed jobs' },
  jobLag: { zh: '任务延迟', en: 'Job lag' },
  dataLag: { zh: '数据更新延迟', en: 'Data lag' },
  undeliveredSms: { zh: '未送达短信', en: 'Undelivered text messages' },
  undeliveredWebhooks: { zh: '未送达对接消息', en: 'Undelivered webhooks' },
  diskFree: { zh: '磁盘可用空间', en: 'Free disk space' },
  objectStoreDown: { zh: '对象存储故障', en: 'Object store faults' },
  backupAge: { zh: '距上次备份', en: 'Time since the last backup' },
})

const StatusCheck = z.object({
  key: z.enum(statusChecks),
  /** Null when unknown, as before the first backup. */
  value: z.number().nullable(),
  unit: z.enum(['count', 'seconds', 'bytes']),
  ok: z.boolean(),
})
export type StatusCheck = z.infer<typeof StatusCheck>

const JobFailure = z.object({
  /** The name of a job or projection. */
  job: z.string(),
  error: z.string(),
  /** Runs or items that failed with this error. */
  count: z.number().int(),
  /** The id of one such item; null when only whole runs failed. */
  item: z.string().nullable(),
})
export type JobFailure = z.infer<typeof JobFailure>

export const getSystemStatus = operation({
  id: 'status.get',
  method: 'GET',
  path: '/organisations/:organisationId/system-status',
  summary: { zh: '查看系统状态', en: 'Read the system status' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: z.object({
    checks: z.array(StatusCheck),
    failures: z.array(JobFailure),
    /** The work on existing data that an upgrade or import has left to jobs: unfinished backfills, and changes to apply again. */
    catchUp: z.object({ backfills: z.int(), changes: z.int() }),
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const auditNames = {
  'status.archive.exported': { zh: '整体导出数据', en: 'Export a data archive' },
  'status.archive.imported': { zh: '并入下级平台数据', en: 'Import a data archive' },
}

export const apiTag = { name: 'status', description: '系统状态 / System status' }
