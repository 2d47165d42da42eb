/**
 * Assessment results (考核结果): units in area order with their totals and bands. The office sends results, closes the assessment and downloads its
 * archive here.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { bands } from '#contract/appraisal/assessments'
import type { ReturnsOf } from '#contract/operation'
import { closeAssessment, getAssessmentArchive, listResults, resultStates, tellResults } from '#contract/appraisal/results'
import { bandOf, formatPoints } from '#rules'
import '../../../shared/appraisal/assessments/assessed/results.ts'
import { callForFile } from '../../../shared/client.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { dateText } from '../../ui/dates.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { type SelectedAssessment, WithAssessment } from './WithAssessment.tsx'
import { UnitResult } from './UnitResult.tsx'

type ResultList = ReturnsOf<typeof listResults>
type Unit = ResultList['items'][number]

const maxBatchSize = 200
const tones = {
  UNSETTLED: 'calm',
  READY: 'wait',
  TOLD: 'accent',
  APPEALED: 'accent',
  REOPENED: 'calm',
  CHANGED: 'wait',
  FINAL: 'ok',
} as const

export const ResultsPage = () => <WithAssessment>{(chosen) => <UnitResults {...chosen} />}</WithAssessment>

function UnitResults(chosen: SelectedAssessment) {
  const t = useT()
  const request = useOperation(listResults, { params: chosen.params })
  const columns: ListColumn<Unit>[] = [
    { key: 'unit', title: t('results.unit'), cell: ({ unitName }) => placeName(unitName) },
    { key: 'state', title: t('results.state'), cell: ({ state }) => t(resultStates.words[state]), tone: ({ state }) => tones[state] },
    { key: 'total', title: t('results.totalColumn'), number: true, cell: ({ total }) => (total === null ? '—' : formatPoints(total)) },
    { key: 'band', title: t('results.band'), cell: ({ band }) => (band === null ? '—' : t(bands.words[band])) },
    {
      key: 'remark',
      title: t('results.remark'),
      // Only a veto gives another band than the total does.
      cell: ({ band, total }) =>
        band !== null && total !== null && band !== bandOf(total, chosen.assessment.scheme) ? t('results.vetoed') : null,
    },
    {
      key: 'until',
      title: t('results.until'),
      hideWhenNarrow: true,
      cell: ({ appealUntil }) => dateText(appealUntil),
    },
  ]
  return (
    <ListPage
      label={t('results.title')}
      request={request}
      empty={t('results.noUnits')}
      columns={columns}
      idOf={({ sessionId }) => sessionId}
      note={t('results.byArea')}
      above={request.data && <ResultActions {...chosen} listed={request.data} />}
      panes={{
        unit(id) {
          const unit = request.data?.items.find(({ sessionId }) => sessionId === id)
          return unit && { title: placeName(unit.unitName), wide: true, body: <UnitResult {...chosen} sessionId={id} /> }
        },
      }}
    />
  )
}

/** Renders the next action. Sending results and closing cannot be undone, so both ask for confirmation. */
function ResultActions({ assessment, params, listed: { items, obstacle } }: SelectedAssessment & { listed: ResultList }) {
  const t = useT()
  const [sendAction, closeAction] = [useAction(tellResults), useAction(closeAssessment)]
  const archive = useFileDownload<true>(() => callForFile(getAssessmentArchive, { params }))
  const [isConfirming, setConfirming] = useState(false)
  const units = items.flatMap(({ sessionId, seen, state }) => (state === 'READY' || state === 'CHANGED' ? [{ sessionId, seen }] : []))
  const count = Math.min(units.length, maxBatchSize)
  if (assessment.state === 'CLOSED')
    return (
      <div className="buttons">
        <Button type="primary" loading={archive.taking === true} onClick={() => archive.take(true)}>
          {t('results.archive')}
        </Button>
        <span className="quiet">{t('results.archiveHolds')}</span>
        <FormError problem={archive.problem} />
      </div>
    )
  if (count === 0 && obstacle !== null) return <p className="quiet">{t(obstacle)}</p>
  const [actionLabel, explanation, { busy, problem }, run] =
    count > 0
      ? [
          t('results.tellAll', { count }),
          t('results.tellAllMeans'),
          sendAction,
          () => sendAction.run({ params, body: { units: units.slice(0, count) } }),
        ]
      : [t('results.close'), t('results.closeMeans'), closeAction, () => closeAction.run({ params, body: {} })]
  const stop = () => setConfirming(false)
  return (
    <>
      {isConfirming ? (
        <ConfirmPanel
          label={actionLabel}
          submitLabel={actionLabel}
          cancelLabel={t('results.notNow')}
          busy={busy}
          onConfirm={() => void run().then(stop, stop)}
          onCancel={stop}
        >
          <p>{explanation}</p>
        </ConfirmPanel>
      ) : (
        <div className="buttons">
          <Button type="primary" onClick={() => setConfirming(true)}>
            {actionLabel}
          </Button>
        </div>
      )}
      <FormError problem={problem} />
    </>
  )
}
