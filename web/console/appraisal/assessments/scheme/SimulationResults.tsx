/**
 * Scores last year's records with this version and compares them with the previous scheme. Units are in area order and cannot be sorted.
 */
import { useState } from 'react'
import { bands } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { listSimulatedRows } from '#contract/appraisal/schemes'
import { type Band, formatPoints } from '#rules'
import { Indicators } from '../../../../shared/appraisal/assessments/assessed/Indicator.tsx'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useT, translate } from '../../../../shared/i18n.ts'
import { Empty } from '../../../../shared/states.tsx'
import type { SelectedAssessment } from '../WithAssessment.tsx'
import type { SchemeDetail } from './edit.ts'
import { DataTable } from '../../../ui/list/DataTable.tsx'

const renderOutcome = (of: { total: number | null; band: Band | null } | null) =>
  of?.band === undefined || of.band === null || of.total === null ? (
    '—'
  ) : (
    <>
      {(of.total / 100).toFixed(2)} <span className="simulated-band">{translate(bands.words[of.band])}</span>
    </>
  )

export function SimulationResults({
  work: { simulation, assessment, faults },
  params,
}: {
  work: SchemeDetail
  params: SelectedAssessment['params']
}) {
  const t = useT()
  const [chosen, choose] = useState(0)
  if (simulation === null) return <Empty text={t('schemes.simulation.none', { year: assessment.year - 1 })} />
  const { year, formerTitle, units } = simulation
  const open = units[chosen]
  const moved = units.filter(({ former, reckoning }) => former !== null && former.band !== reckoning.band).length
  const indicatorsWithoutData = assessment.scheme.indicators.filter(
    ({ code, kind }) => kind === 'RECORDS' && units.every(({ measured }) => measured[code] === null),
  )
  return (
    <div className="scheme-editor">
      <section className="card" aria-label={t('schemes.parts.simulation')}>
        <p>
          {t('schemes.simulation.of', { year })}
          {formerTitle !== null && t('schemes.simulation.moved', { count: moved })}
        </p>
        {faults.map(({ place, says }) => (
          <p key={`${place} ${says.zh}`} className="late">
            {t(schemeText(assessment.scheme.indicators[place ?? -1]?.name))} {t(says)}
          </p>
        ))}
        {indicatorsWithoutData.length > 0 && (
          <p className="quiet">
            {t('schemes.simulation.idle', {
              names: indicatorsWithoutData.map(({ code, name }) => `${code} ${t(schemeText(name))}`).join(' · '),
            })}
          </p>
        )}
        <DataTable
          embedded
          label={t('lists.simulation')}
          rows={units}
          idOf={(row) => row.sessionId}
          openId={units[chosen]?.sessionId}
          columns={[
            {
              key: 'unit',
              title: t('schemes.simulation.columns.unit'),
              namesRow: true,
              cell: (row) => (
                <button type="button" className="link" onClick={() => choose(units.indexOf(row))}>
                  {placeName(row.name)}
                </button>
              ),
            },
            { key: 'former', title: t('schemes.simulation.columns.former'), number: true, cell: ({ former }) => renderOutcome(former) },
            {
              key: 'now',
              title: t('schemes.simulation.columns.now'),
              number: true,
              cell: ({ former, reckoning }) => (
                <span className={former !== null && former.band !== reckoning.band ? 'late' : undefined}>{renderOutcome(reckoning)}</span>
              ),
            },
            {
              key: 'change',
              title: t('schemes.simulation.columns.change'),
              number: true,
              cell({ former, reckoning }) {
                const change = reckoning.total === null || typeof former?.total !== 'number' ? 0 : reckoning.total - former.total
                return change === 0 ? '' : `${change > 0 ? '+' : '−'}${formatPoints(Math.abs(change))}`
              },
            },
          ]}
        />
      </section>
      {open !== undefined && (
        <section className="card" key={open.sessionId} aria-label={placeName(open.name)}>
          <h2>{placeName(open.name)}</h2>
          <p className="quiet">{t(open.reckoning.sentence)}</p>
          <Indicators
            indicators={assessment.scheme.indicators}
            lines={open.reckoning.lines}
            measured={open.measured}
            rows={{ operation: listSimulatedRows, params: { ...params, sessionId: open.sessionId } }}
          />
        </section>
      )}
    </div>
  )
}
