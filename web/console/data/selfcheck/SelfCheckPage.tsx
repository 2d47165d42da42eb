/** 安全自查: each control with its source, its state and the operator's remaining work. */
import { Alert, Button, Flex, Table } from 'antd'
import type { ReactElement } from 'react'
import { controlStates, exportSelfCheck, getSelfCheck, type SecurityControl } from '#contract/data/selfcheck'
import { callForFile } from '../../../shared/client.ts'
import { formatDateTime } from '../../../shared/dates.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { StatusBadge, type Tone } from '../../ui/list/StatusBadge.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'

const tones: Record<SecurityControl['state'], Tone> = { NOT_MET: 'bad', MANUAL: 'wait', ABSENT: 'calm', MET: 'ok' }

export function SelfCheckPage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const params = { organisationId: useSession().post?.organisationId ?? '' }
  const request = useOperation(getSelfCheck, { params })
  const report = useFileDownload<true>(() => callForFile(exportSelfCheck, { params }))
  return (
    <div className="page">
      <QueryBoundary request={request}>
        {({ checkedAt, disclaimer, controls }) => (
          <Flex vertical gap={16} style={{ marginTop: 16 }}>
            <Alert showIcon type="info" role="note" title={t(disclaimer)} />
            <div className="apart">
              <div className="chips">
                {controlStates.map((state) => (
                  <StatusBadge key={state} tone={tones[state]}>
                    {t(controlStates.words[state])} {controls.filter((control) => control.state === state).length}
                  </StatusBadge>
                ))}
                <span className="quiet">{t('selfcheck.checkedAt', { time: formatDateTime(checkedAt, language) })}</span>
              </div>
              <Button loading={request.isFetching} onClick={() => void request.refetch()}>
                {t('selfcheck.refresh')}
              </Button>
              <Button type="primary" loading={report.taking === true} onClick={() => report.take(true)}>
                {t('selfcheck.export')}
              </Button>
            </div>
            <FormError problem={report.problem} />
            <Table<SecurityControl>
              size="middle"
              pagination={false}
              dataSource={controls}
              columns={[
                {
                  title: t('selfcheck.control'),
                  width: '24%',
                  render: (_, { title, source }) => (
                    <>
                      <b>{t(title)}</b>
                      <div className="quiet">{t(source)}</div>
                    </>
                  ),
                },
                {
                  title: t('selfcheck.state'),
                  onCell: () => ({ style: { whiteSpace: 'nowrap' } }),
                  render: (_, { state }) => <StatusBadge tone={tones[state]}>{t(controlStates.words[state])}</StatusBadge>,
                },
                { title: t('selfcheck.finding'), render: (_, { finding }) => t(finding) },
                { title: t('selfcheck.action'), render: (_, { action }) => t(action) },
              ]}
            />
          </Flex>
        )}
      </QueryBoundary>
    </div>
  )
}
