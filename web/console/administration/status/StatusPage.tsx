/** 系统状态: each check with its value and remedy, and the failed jobs. */
import { Alert, Card, Flex, Table } from 'antd'
import { getSystemStatus, type JobFailure, type StatusCheck, statusChecks } from '#contract/administration/status'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'

function formatValue(value: number, kind: StatusCheck['unit'], language: string): string {
  const inUnit = (unit: string, size: number) => (value / size).toLocaleString(language, { style: 'unit', unit, maximumFractionDigits: 1 })
  if (kind === 'count') return String(value)
  if (kind === 'bytes') return inUnit('gigabyte', 2 ** 30)
  if (value >= 3600) return inUnit('hour', 3600)
  return value >= 60 ? inUnit('minute', 60) : inUnit('second', 1)
}

export function StatusPage() {
  const t = useT()
  const language = useLanguage()
  const params = { organisationId: useSession().post?.organisationId ?? '' }
  const request = useOperation(getSystemStatus, { params }, { refetchInterval: 30_000 })
  return (
    <div className="page">
      <QueryBoundary request={request}>
        {({ checks, failures, catchUp }) => {
          const count = checks.filter(({ ok }) => !ok).length
          return (
            <Flex vertical gap={16} style={{ marginTop: 16 }}>
              <Alert
                showIcon
                type={count > 0 ? 'warning' : 'success'}
                title={t(count > 0 ? 'status.faults' : 'status.healthy', { count })}
              />
              {catchUp.backfills + catchUp.changes > 0 && <Alert showIcon type="info" title={t('status.catchUp', catchUp)} />}
              <Table<StatusCheck>
                size="middle"
                pagination={false}
                dataSource={checks}
                columns={[
                  { title: t('status.check'), render: (_, { key }) => <b>{t(statusChecks.words[key])}</b> },
                  {
                    title: t('status.value'),
                    render: (_, { value, unit }) => (value === null ? t('status.none') : formatValue(value, unit, language)),
                  },
                  {
                    title: t('status.state'),
                    render: (_, { ok }) => <StatusBadge tone={ok ? 'ok' : 'bad'}>{t(ok ? 'status.ok' : 'status.fault')}</StatusBadge>,
                  },
                  { title: t('status.remedy'), render: (_, { key, ok }) => (ok ? '—' : t(`status.remedies.${key}`)) },
                ]}
              />
              {failures.length > 0 && (
                <Card title={t('status.failures')}>
                  <Table<JobFailure>
                    size="middle"
                    pagination={false}
                    dataSource={failures}
                    rowKey={({ job, error }) => `${job} ${error}`}
                    columns={[
                      { title: t('status.job'), dataIndex: 'job' },
                      { title: t('status.error'), dataIndex: 'error' },
                      { title: t('status.count'), dataIndex: 'count' },
                      { title: t('status.item'), dataIndex: 'item' },
                    ]}
                  />
                </Card>
              )}
            </Flex>
          )
        }}
      </QueryBoundary>
    </div>
  )
}
