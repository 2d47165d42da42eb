/** Batches (任免批次): the motions for several people, each with its steps and documents. */
import { DownloadOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { useState } from 'react'
import { batchPapers, type BatchStep, batchSteps, getBatch, getBatchPaper, listBatches } from '#contract/intranet/batches'
import { CaseDetailPane } from '../../console/core/cases/CaseDetailPane.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { DataTable } from '../../console/ui/list/DataTable.tsx'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { ListPage } from '../../console/ui/list/ListPage.tsx'
import { useList } from '../../console/ui/list/useList.ts'
import { usePermission } from '../../console/ui/permissions.ts'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { callForFile } from '../../shared/client.ts'
import { formatDateTime } from '../../shared/dates.ts'
import { useFileDownload } from '../../shared/download.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { Watermark } from '../rights/Watermark.tsx'
import { BatchStepForm } from './BatchStepForm.tsx'
import { MoveSimulation } from './MoveSimulation.tsx'
import './appointments.css'

export function BatchesPage() {
  const t = useT()
  const language = useLanguage()
  const organisationId = useSession().post?.organisationId ?? ''
  const filters = useFilters({ q: { type: 'text', label: t('batches.name') } })
  const request = useList(listBatches, { params: { organisationId }, query: filters.chosen })
  return (
    <ListPage
      label={t('batches.title')}
      filters={filters}
      request={request}
      empty={t('batches.empty')}
      adds={{ words: t('batches.add') }}
      idOf={({ id }) => id}
      columns={[
        { key: 'title', title: t('batches.name'), isBold: true, cell: ({ title }) => title },
        {
          key: 'counts',
          title: t('batches.people'),
          cell: (batch) => t('batches.counts', batch),
          exportAs: { [t('lists.appointmentCount')]: (batch) => batch.appointments, [t('lists.removalCount')]: (batch) => batch.removals },
        },
        { key: 'byName', title: t('batches.byName'), hideWhenNarrow: true, cell: ({ byName }) => byName },
        {
          key: 'createdAt',
          title: t('batches.createdAt'),
          hideWhenNarrow: true,
          cell: ({ createdAt }) => formatDateTime(createdAt, language),
        },
      ]}
      panes={{
        batch: (batchId) => ({
          title: request.data?.items.find(({ id }) => id === batchId)?.title ?? t('batches.title'),
          wide: true,
          body: <BatchDetail params={{ organisationId, batchId }} />,
        }),
        new: () => ({ title: t('batches.add'), wide: true, body: <MoveSimulation organisationId={organisationId} /> }),
      }}
    />
  )
}

function BatchDetail({ params }: { params: { organisationId: string; batchId: string } }) {
  const t = useT()
  const isHead = usePermission()('decide:personnel', params.organisationId)
  const request = useOperation(getBatch, { params })
  const [step, setStep] = useState<BatchStep>()
  const [caseId, setCaseId] = useState<string>()
  const download = useFileDownload((paper: (typeof batchPapers)[number]) => callForFile(getBatchPaper, { params, query: { paper } }))
  if (caseId !== undefined)
    return (
      <>
        <div className="buttons">
          <Button onClick={() => setCaseId(undefined)}>{t('batches.back')}</Button>
        </div>
        <CaseDetailPane organisationId={params.organisationId} caseId={caseId} />
      </>
    )
  return (
    <QueryBoundary request={request}>
      {({ items, withheld, watermark }) => {
        const waitingFor = (each: BatchStep) => items.filter(({ awaits }) => awaits === each)
        if (step !== undefined)
          return <BatchStepForm params={params} step={step} items={waitingFor(step)} onClose={() => setStep(undefined)} />
        return (
          <div className="stack">
            <Watermark text={watermark} />
            <DataTable
              embedded
              label={t('batches.people')}
              rows={items}
              idOf={(item) => item.caseId}
              columns={[
                {
                  key: 'name',
                  title: t('dossier.name'),
                  namesRow: true,
                  cell: (item) => (
                    <button type="button" className="link" onClick={() => setCaseId(item.caseId)}>
                      {item.name}
                    </button>
                  ),
                },
                { key: 'toHold', title: t('batches.toHold'), cell: ({ toHold }) => toHold || '—' },
                { key: 'toLeave', title: t('batches.toLeave'), cell: ({ toLeave }) => toLeave || '—' },
                {
                  key: 'state',
                  title: t('batches.state'),
                  cell: ({ state }) => t(state),
                  tone: ({ isOpen, document }) => (document !== null ? 'ok' : isOpen ? 'wait' : 'calm'),
                },
              ]}
            />
            {withheld > 0 && <p className="note">{t('batches.withheld', { count: withheld })}</p>}
            <p className="quiet">{t('batches.how')}</p>
            <div className="buttons">
              {batchSteps
                .filter((each) => waitingFor(each).length > 0 && (each !== 'decide' || isHead))
                .map((each) => (
                  <Button key={each} type="primary" onClick={() => setStep(each)}>
                    {t('batches.stepFor', { step: t(batchSteps.words[each]), count: waitingFor(each).length })}
                  </Button>
                ))}
              {batchPapers.map((paper) => (
                <Button
                  key={paper}
                  icon={<DownloadOutlined aria-hidden />}
                  disabled={paper === 'NOTICE' && items.every(({ document }) => document === null)}
                  loading={download.taking === paper}
                  onClick={() => download.take(paper)}
                >
                  {t(batchPapers.words[paper])}
                </Button>
              ))}
            </div>
            <FormError problem={download.problem} />
          </div>
        )
      }}
    </QueryBoundary>
  )
}
