/** Displays an assessment result to the unit or the office: band and total, written feedback, and the score per indicator. */
import type { ReactNode } from 'react'
import type { z } from 'zod'
import { bands, type Scheme } from '#contract/appraisal/assessments'
import { appealStates, type Feedback, type Mending, mendingStates, type Result } from '#contract/appraisal/results'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { formatPoints } from '#rules'
import { formatDate } from '../../../dates.ts'
import { useLanguage, useT } from '../../../i18n.ts'
import { Indicators, type FactRowsSource } from './Indicator.tsx'
import './results.ts'

export type ResultVersion = z.output<typeof Feedback>
export type ResultDetail = z.output<typeof Result>
type ScoringScheme = z.output<typeof Scheme>

/** Renders a link to a case in the current app. */
export type RenderCase = (caseId: string, label: string, step?: string) => ReactNode

/**
 * Shows the band, the total and any corrections.
 * @param children rendered beside the band
 */
export function ResultSummary({ feedback, scheme, children }: { feedback: ResultVersion; scheme: ScoringScheme; children?: ReactNode }) {
  const t = useT()
  const { band, total, sentence, number, causes, changes } = feedback
  const thresholds = (['GOOD', 'FAIRLY_GOOD', 'AVERAGE'] as const).map(
    (each) => `${t(bands.words[each])} ≥ ${formatPoints(scheme.bands[each])}`,
  )
  return (
    <>
      <p className="result-band">
        <b>{t(bands.words[band])}</b> {t('results.total', { total: formatPoints(total) })} {children}
      </p>
      <p className="quiet">
        {t(sentence)}
        <br />
        {thresholds.join(' · ')}
      </p>
      {number > 1 && (
        <div className="inset">
          <b>{t('results.changed', { number })}</b>
          {causes.map((cause) => (
            <p key={cause.zh}>{t(cause)}</p>
          ))}
          <ul className="points">
            {changes.map((change) => (
              <li key={change.zh}>{t(change)}</li>
            ))}
          </ul>
        </div>
      )}
    </>
  )
}

export function WrittenFeedback({ feedback }: { feedback: ResultVersion }) {
  const t = useT()
  return (['strengths', 'help'] as const).map(
    (which) =>
      feedback[which] !== '' && (
        <div key={which} className="result-words">
          <h3>{t(`results.words.${which}`)}</h3>
          {[...new Set(feedback[which].split('\n'))].map((paragraph) => (
            <p key={paragraph}>{paragraph}</p>
          ))}
        </div>
      ),
  )
}

interface ResultLinesProps {
  feedback: ResultVersion
  scheme: ScoringScheme
  measured: ResultDetail['measured']
  rows: FactRowsSource
  /** Renders the actions for one indicator. */
  renderAct?: (line: ResultVersion['lines'][number]) => ReactNode
}

export function ResultLines({ feedback: { lines }, scheme, measured, rows, renderAct }: ResultLinesProps) {
  const t = useT()
  const vetoes = lines.flatMap(({ code, kind, isShort }) => (kind === 'VETO' ? [[code, Number(isShort)] as const] : []))
  const renderDetails = (code: string) => {
    const line = lines.find((each) => each.code === code)
    return (
      line && (
        <>
          {line.reason !== null && (
            <p className="prose">
              <span className="tag">{t(line.byAppeal ? 'results.byAppeal' : 'results.found')}</span> {line.reason}
            </p>
          )}
          {renderAct?.(line)}
        </>
      )
    )
  }
  return (
    <Indicators
      indicators={scheme.indicators}
      lines={lines}
      measured={{ ...measured, ...Object.fromEntries(vetoes) }}
      rows={rows}
      more={({ code }) => renderDetails(code)}
    />
  )
}

const appealTones = { ASKED: 'wait', UPHELD: 'ok', REJECTED: 'quiet', WITHDRAWN: 'quiet' }

export function Appeals({ result: { appeals, versions }, renderCase }: { result: ResultDetail; renderCase?: RenderCase }) {
  const [t, language] = [useT(), useLanguage()]
  if (appeals.length === 0) return null
  return (
    <section className="card" aria-label={t('results.appeals')}>
      <h2>{t('results.appeals')}</h2>
      <ul className="result-items">
        {appeals.map(({ caseId, code, grounds, state, dueOn, reason }) => (
          <li key={caseId}>
            <b>{t(schemeText(versions[0]?.lines.find((line) => line.code === code)?.name))}</b>
            <span className={`flag ${appealTones[state]}`}>{t(appealStates.words[state])}</span>
            <p className="prose quiet">{grounds}</p>
            {reason !== null && <p className="prose follows">{reason}</p>}
            {dueOn !== null && (
              <p>
                {t('results.decidedBy', { day: formatDate(dueOn, language) })} {renderCase?.(caseId, t('results.openCase'))}
              </p>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}

interface RectificationListProps {
  items: readonly z.output<typeof Mending>[]
  ofLastYear?: boolean
  /** Set when the user is responsible for reporting the rectification. */
  renderCase?: RenderCase
}

export function RectificationList({ items, ofLastYear = false, renderCase }: RectificationListProps) {
  const t = useT()
  const title = t(ofLastYear ? 'results.lastYear' : 'results.mending')
  if (items.length === 0) return null
  return (
    <section className="card" aria-label={title}>
      <h2>{title}</h2>
      <ul className="result-items">
        {items.map(({ code, name, problem, state, stands, caseId }) => (
          <li key={code}>
            <b>{t(schemeText(name))}</b>
            <span className={state === 'VERIFIED' ? 'flag ok' : 'flag wait'}>{t(mendingStates.words[state])}</span>
            <p className="quiet">{t(problem)}</p>
            {stands !== null && <p className="prose follows">{t(stands)}</p>}
            {caseId !== null && state === 'OPEN' && renderCase && <p>{renderCase(caseId, t('results.report'), 'finish')}</p>}
          </li>
        ))}
      </ul>
      {renderCase && items.some(({ caseId }) => caseId === null) && <p className="quiet">{t('results.byRecords')}</p>}
    </section>
  )
}
