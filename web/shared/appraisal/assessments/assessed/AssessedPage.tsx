/** An assessed unit's page in the phone app and the console, available all year. Shows pending tasks first, then the current score. */
import { assessmentStates, bands, listAssessed } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { ReturnsOf } from '#contract/operation'
import { getUnitStanding, listUnitRows } from '#contract/appraisal/schemes'
import { fullMarks, formatPoints } from '#rules'
import { useT } from '../../../i18n.ts'
import { useOperation } from '../../../query.ts'
import { OwnSession } from '../sessions/OwnSession.tsx'
import { Empty, Failed, Loading } from '../../../states.tsx'
import { UnitComments } from './Comments.tsx'
import type { RenderCase } from './Feedback.tsx'
import { Indicators } from './Indicator.tsx'
import { DuplicateEntryMeter } from './DuplicateEntryMeter.tsx'
import { OwnResult } from './OwnResult.tsx'
import './translations.ts'

/** Props shared by the page's sections. */
export interface AssessedSectionProps {
  assessment: ReturnsOf<typeof listAssessed>['items'][number]
  params: { organisationId: string; sessionId: string }
}

function CurrentScore({ assessment: { scheme, year }, params }: AssessedSectionProps) {
  const t = useT()
  const { data, error, refetch } = useOperation(getUnitStanding, { params })
  if (data === undefined) return error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />
  const { measured, reckoning, isFrozen, meter } = data
  const { counted, deductions, bonus } = reckoning
  const panelWeight = scheme.indicators.reduce((all, { kind, weight }) => all + (kind === 'RUBRIC' ? weight : 0), 0)
  const thresholds = (['GOOD', 'FAIRLY_GOOD', 'AVERAGE'] as const).map(
    (band) => `${t(bands.words[band])} ≥ ${formatPoints(scheme.bands[band])}`,
  )
  return (
    <section className="card" aria-label={t('schemes.standing.title')}>
      <h2>{t('schemes.standing.title')}</h2>
      {counted.weight > 0 && (
        <p className="standing-sum">
          <b>{formatPoints(counted.points)}</b> / {formatPoints(counted.weight)}
          {deductions > 0 && <span className="tag">{t('schemes.standing.less', { given: formatPoints(deductions) })}</span>}
          {bonus > 0 && <span className="tag">{t('schemes.standing.plus', { given: formatPoints(bonus) })}</span>}
        </p>
      )}
      <p className="quiet">
        {t(isFrozen ? 'schemes.standing.frozen' : 'schemes.standing.live', { year })}
        {counted.weight + panelWeight < fullMarks &&
          t('schemes.standing.idle', { weight: formatPoints(fullMarks - counted.weight - panelWeight) })}
        {panelWeight > 0 && t('schemes.standing.panel', { weight: formatPoints(panelWeight) })}
      </p>
      <Indicators indicators={scheme.indicators} lines={reckoning.lines} measured={measured} rows={{ operation: listUnitRows, params }} />
      <p className="quiet">{t('schemes.standing.bands', { from: thresholds.join(' · ') })}</p>
      <DuplicateEntryMeter meter={meter} />
    </section>
  )
}

interface Props {
  organisationId: string
  /** Defaults to the newest session. */
  sessionId: string | undefined
  onChoose: (sessionId: string) => void
  renderCase: RenderCase
}

export function AssessedPage({ organisationId, sessionId, onChoose, renderCase }: Props) {
  const t = useT()
  const { data, error, refetch } = useOperation(listAssessed, { params: { organisationId } })
  if (data === undefined) return error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />
  const assessment = data.items.find((each) => each.sessionId === sessionId) ?? data.items[0]
  if (assessment === undefined) return <Empty text={t('schemes.standing.none')} />
  const assessed: AssessedSectionProps = { assessment, params: { organisationId, sessionId: assessment.sessionId } }
  return (
    <div className="assessed" key={assessment.sessionId}>
      <header>
        {data.items.length > 1 ? (
          <select
            className="choice"
            aria-label={t('schemes.standing.which')}
            value={assessment.sessionId}
            onChange={({ target }) => onChoose(target.value)}
          >
            {data.items.map((each) => (
              <option key={each.sessionId} value={each.sessionId}>
                {t(schemeText(each.title))}
              </option>
            ))}
          </select>
        ) : (
          <h2>{t(schemeText(assessment.title))}</h2>
        )}
        <p className="quiet">
          {assessment.organisationName} · {t(assessmentStates.words[assessment.state])}
        </p>
      </header>
      {assessment.sessionState !== 'SETTLED' && <OwnSession params={assessed.params} />}
      {assessment.sessionState === 'WAITING' && <UnitComments {...assessed} />}
      <OwnResult {...assessed} renderCase={renderCase}>
        <CurrentScore {...assessed} />
      </OwnResult>
      {assessment.sessionState === 'SETTLED' && <OwnSession params={assessed.params} />}
      {assessment.sessionState !== 'WAITING' && <UnitComments {...assessed} />}
    </div>
  )
}
