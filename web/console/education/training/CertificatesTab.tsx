import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { activeStates, graduateLearners, listResults } from '#contract/education/classes'
import { call } from '../../../shared/client.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { workPath } from '../../ui/urls.ts'
import { useBatch } from './batch.tsx'
import type { ClassTabProps } from './classProps.ts'

export function CertificatesTab({ params, heading }: ClassTabProps): ReactElement {
  const t = useT()
  const request = useOperation(listResults, { params })
  const batch = useBatch()
  const [isConfirming, setConfirming] = useState(false)
  const eligible = request.data?.items.filter(({ state, obstacle }) => obstacle === null && activeStates.includes(state)) ?? []
  const graduate = () =>
    batch.run(eligible, (memberIds) => call(graduateLearners, { params, body: { memberIds } })).then(() => setConfirming(false))
  return (
    <ListPage
      above={heading}
      label={t('classes.tabs.certificates')}
      request={request}
      empty={t('classes.learners.empty')}
      idOf={(row) => row.memberId}
      columns={[
        { key: 'name', title: t('classes.name'), isBold: true, cell: (row) => row.name },
        { key: 'unit', title: t('classes.unit'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
        {
          key: 'attendance',
          title: t('classes.results.attendance'),
          number: true,
          cell: ({ attendancePercent }) => (attendancePercent === null ? '—' : `${attendancePercent}%`),
          value: (row) => row.attendancePercent,
          exportUnit: '%',
        },
        { key: 'mark', title: t('classes.exam.mark'), number: true, cell: (row) => row.mark ?? '—' },
        { key: 'hours', title: t('classes.hours'), number: true, cell: (row) => row.hours },
        {
          key: 'obstacle',
          title: t('classes.results.obstacle'),
          cell: ({ state, stateName, obstacle, caseId }) =>
            activeStates.includes(state) ? (
              t(obstacle ?? 'classes.results.eligible')
            ) : (
              <Link href={`${workPath('education', 'enrolment')}&case=${caseId}`}>{t(obstacle ?? stateName)}</Link>
            ),
          value: ({ state, stateName, obstacle }) => t(obstacle ?? (activeStates.includes(state) ? 'classes.results.eligible' : stateName)),
        },
      ]}
      renderActions={() => (
        <Button type="primary" disabled={eligible.length === 0} onClick={() => setConfirming(true)}>
          {t('classes.results.graduate', { count: eligible.length })}
        </Button>
      )}
      panes={{ none: () => undefined }}
    >
      {isConfirming && (
        <ConfirmPanel
          label={t('classes.results.confirm')}
          submitLabel={t('classes.results.confirm')}
          cancelLabel={t('console.cancel')}
          busy={batch.busy}
          onConfirm={() => void graduate()}
          onCancel={() => setConfirming(false)}
        >
          <p>{t('classes.results.warning')}</p>
        </ConfirmPanel>
      )}
      {batch.report}
    </ListPage>
  )
}
