/**
 * Assessment results (考核结果): units in area order with their bands. The office sends results, closes the assessment and downloads its
 * archive here.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { bands } from '#contract/appraisal/assessments'
import type { ReturnsOf } from '#contract/operation'
import { closeAssessment, getAssessmentArchive, listResults, resultStates, tellResults } from '#contract/appraisal/results'
import '../../../shared/appraisal/assessments/assessed/results.ts'
import { callForFile } from '../../../shared/client.ts'
import { showDayOfMonth } from '../../../shared/dates.ts'
import { useLanguage, useT, translate } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useFile } from '../../../shared/download.ts'
import { Ask } from '../../ui/field/Ask.tsx'
import { FormError } from '../../ui/field/Field.tsx'
import { useAddress } from '../../ui/address.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { type Column, Rows } from '../../ui/list/Rows.tsx'
import { type Chosen, WithAssessment } from './Chosen.tsx'
import { UnitResult } from './UnitResult.tsx'

type Listed = ReturnsOf<typeof listResults>
type Unit = Listed['items'][number]

const mostAtOnce = 200
const tones = {
  UNSETTLED: 'calm',
  READY: 'wait',
  TOLD: 'accent',
  APPEALED: 'accent',
  REOPENED: 'calm',
  CHANGED: 'wait',
  FINAL: 'ok',
} as const

const markOf = ({ state }: Unit) => <StatusBadge tone={tones[state]}>{translate(resultStates.words[state])}</StatusBadge>

export const ResultsPage = () => <WithAssessment>{(chosen) => <Units {...chosen} />}</WithAssessment>

function Units(chosen: Chosen) {
  const [t, language, address] = [useT(), useLanguage(), useAddress()]
  const request = useOperation(listResults, { params: chosen.params })
  const open = request.data?.items.find(({ sessionId }) => sessionId === address.get('unit'))
  const columns: Column<Unit>[] = [
    { key: 'unit', title: t('results.unit'), cell: ({ unitName }) => unitName },
    { key: 'band', title: t('results.band'), cell: ({ band }) => (band === null ? '—' : t(bands.words[band])) },
    { key: 'state', title: t('results.state'), cell: markOf },
    {
      key: 'until',
      title: t('results.until'),
      spare: true,
      cell: ({ appealUntil }) => appealUntil && showDayOfMonth(appealUntil, language),
    },
  ]
  return (
    <QueryBoundary asked={request}>
      {(listed) => (
        <SplitView
          list={
            <section className="stack">
              <Acts {...chosen} listed={listed} />
              <Rows
                label={t('results.title')}
                columns={columns}
                rows={listed.items}
                idOf={({ sessionId }) => sessionId}
                openId={open?.sessionId}
                onOpen={({ sessionId }) => address.set({ unit: sessionId })}
              />
              <p className="quiet">{t('results.byArea')}</p>
            </section>
          }
          record={
            open
              ? { key: open.sessionId, title: open.unitName, wide: true, body: <UnitResult {...chosen} sessionId={open.sessionId} /> }
              : null
          }
          onClose={() => address.set({ unit: undefined })}
        />
      )}
    </QueryBoundary>
  )
}

/** Renders the next action. Sending results and closing cannot be undone, so both ask for confirmation. */
function Acts({ assessment, params, listed: { items, obstacle } }: Chosen & { listed: Listed }) {
  const t = useT()
  const [telling, closing] = [useAction(tellResults), useAction(closeAssessment)]
  const archive = useFile<true>(() => callForFile(getAssessmentArchive, { params }))
  const [isAsking, setAsking] = useState(false)
  const units = items.flatMap(({ sessionId, seen, state }) => (state === 'READY' || state === 'CHANGED' ? [{ sessionId, seen }] : []))
  const count = Math.min(units.length, mostAtOnce)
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
  const [act, means, { busy, problem }, run] =
    count > 0
      ? [
          t('results.tellAll', { count }),
          t('results.tellAllMeans'),
          telling,
          () => telling.run({ params, body: { units: units.slice(0, count) } }),
        ]
      : [t('results.close'), t('results.closeMeans'), closing, () => closing.run({ params, body: {} })]
  const stop = () => setAsking(false)
  return (
    <>
      {isAsking ? (
        <Ask label={act} act={act} keep={t('results.notNow')} busy={busy} onAct={() => void run().then(stop, stop)} onKeep={stop}>
          <p>{means}</p>
        </Ask>
      ) : (
        <div className="buttons">
          <Button type="primary" onClick={() => setAsking(true)}>
            {act}
          </Button>
        </div>
      )}
      <FormError problem={problem} />
    </>
  )
}
