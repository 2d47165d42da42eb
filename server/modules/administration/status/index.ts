/** System status 系统状态: the same checks as a page, as metrics and as a task. */
import { getSystemStatus, type StatusCheck, statusChecks } from '#contract/administration/status'
import { assertTopOrganisation, isTopAdministrator } from '#modules/directory/organisations'
import { handleInSteps, type Module, type Services, type TaskSource, transact } from '#platform'
import { checkObjectStore, listFailures, runChecks, runUrgentChecks, countCatchUpWork } from './checks.ts'
import { updateWalArchiveMetrics } from './walArchive.ts'

export { runUrgentChecks }

const metricNames: Record<StatusCheck['key'], string> = {
  failedJobs: 'yigongli_failed_jobs',
  jobLag: 'yigongli_job_lag_seconds',
  dataLag: 'yigongli_data_lag_seconds',
  undeliveredSms: 'yigongli_undelivered_sms',
  undeliveredWebhooks: 'yigongli_undelivered_webhooks',
  diskFree: 'yigongli_disk_free_bytes',
  objectStoreDown: 'yigongli_object_store_down',
  backupAge: 'yigongli_backup_age_seconds',
}

/** An unknown value is reported as the worst one, so that an alert fires. */
async function updateMetrics(services: Services): Promise<void> {
  const checks = await transact(services.pool, (ctx) => runChecks(ctx, services), { reads: true })
  for (const { key, value } of [...checks, ...(await checkObjectStore(services))])
    services.metrics.setGauge(metricNames[key], statusChecks.words[key].en, value ?? (key === 'diskFree' ? 0 : Infinity))
  await transact(services.pool, (ctx) => updateWalArchiveMetrics(ctx, services.metrics), { reads: true })
}

const tasks: TaskSource = async (ctx, { dataDir }) => {
  const { post } = ctx.caller
  if (post === null || !isTopAdministrator(post)) return []
  // An installation without any recorded backup may use its own tools, and could never finish the task.
  const faults = (await runUrgentChecks(ctx, dataDir))
    .filter(({ ok, value }) => !ok && value !== null)
    .map(({ key }) => statusChecks.words[key])
  if (faults.length === 0) return []
  return [
    {
      key: 'status fault',
      kind: 'status.fault',
      title: { zh: '系统状态异常', en: 'The system needs attention' },
      note: { zh: faults.map(({ zh }) => zh).join('、'), en: faults.map(({ en }) => en).join(', ') },
      act: { zh: '查看详情', en: 'View details' },
      href: '/console/status',
      postId: post.id,
      since: null,
      due: null,
    },
  ]
}

export const status: Module = {
  name: 'status',
  tables: [{ table: 'status.backup', placement: 'local', open: 'no persons' }],
  handlers: (services) => [
    handleInSteps(getSystemStatus, async ({ node }, within) => {
      assertTopOrganisation(node)
      const { checks, ...rest } = await within(async (ctx) => ({
        checks: await runChecks(ctx, services),
        failures: await listFailures(ctx),
        catchUp: await countCatchUpWork(ctx),
      }))
      return { checks: [...checks, ...(await checkObjectStore(services))], ...rest }
    }),
  ],
  whileOpen: async (services) => services.metrics.onScrape(() => updateMetrics(services)),
  tasks,
}
