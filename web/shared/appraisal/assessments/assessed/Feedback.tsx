/** Displays an assessment result to the unit or the office: band and total, written feedback, and the score per indicator. */
import type { ReactNode } from 'react'
import type { z } from 'zod'
import { bands, type Scheme } from '#contract/appraisal/assessments'
import { appealStates, type Feedback, type Mending, mendingStates, type Result } from '#contract/appraisal/results'
import { formatPoints } from '#rules'
import { showDay } from '../../../dates.ts'
import { useLanguage, useT } from '../../../i18n.ts'
import { Indicators, type RowsAt } from './Indicator.tsx'
import './results.ts'

export type Told = z.output<typeof Feedback>
export type Whole = z.output<typeof Result>
type Scale = z.output<typeof Scheme>

/** Renders a link to a case in the current app. */
export type RenderCase = (caseId: string, words: string, step?: string) => ReactNode

/**
 * Shows the band, the total and any corrections.
 * @param children rendered beside the band
 */
export function Outcome({ feedback, scheme, children }: { feedback: Told; scheme: Scale; children?: ReactNode }) {
  const t = useT()
  const { band, total, sentence, number, causes, changes } = feedback
  const from = (['GOOD', 'FAIRLY_GOOD', 'AVERAGE'] as const).map((each) => `${t(bands.words[each])} ≥ ${formatPoints(scheme.bands[each])}`)
  return (
    <>
      <p className="result-band">
        <b>{t(bands.words[band])}</b> {t('results.total', { total: formatPoints(total) })} {children}
      </p>
      <p className="quiet">
        {t(sentence)}
        <br />
        {from.join(' · ')}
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

export function Words({ feedback }: { feedback: Told }) {
  const t = useT()
  return (['strengths', 'help'] as const).map(
    (which) =>
      feedback[which] !== '' && (
        <div key={which} className="result-words">
          <h3>{t(`results.words.${which}`)}</h3>
          {[...new Set(feedback[which].split('\n'))].map((said) => (
            <p key={said}>{said}</p>
          ))}
        </div>
      ),
  )
}

interface LinesProps {
  feedback: Told
  scheme: Scale
  measured: Whole['measured']
  rows: RowsAt
  /** Renders the actions for one indicator. */
  renderAct?: (line: Told['lines'][number]) => ReactNode
}

export function Lines({ feedback: { lines }, scheme, measured, rows, renderAct }: LinesProps) {
  const t = useT()
  const vetoes = lines.flatMap(({ code, kind, isShort }) => (kind === 'VETO' ? [[code, Number(isShort)] as const] : []))
  const more = (code: string) => {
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
      more={({ code }) => more(code)}
    />
  )
}

const appealTones = { ASKED: 'wait', UPHELD: 'ok', REJECTED: 'quiet', WITHDRAWN: 'quiet' }

export function Appeals({ result: { appeals, versions }, renderCase }: { result: Whole; renderCase?: RenderCase }) {
  const [t, language] = [useT(), useLanguage()]
  if (appeals.length === 0) return null
  return (
    <section className="card" aria-label={t('results.appeals')}>
      <h2>{t('results.appeals')}</h2>
      <ul className="result-items">
        {appeals.map(({ caseId, code, grounds, state, dueOn, reason }) => (
          <li key={caseId}>
            <b>{versions[0]?.lines.find((line) => line.code === code)?.name}</b>
            <span className={`flag ${appealTones[state]}`}>{t(appealStates.words[state])}</span>
            <p className="prose quiet">{grounds}</p>
            {reason !== null && <p className="prose follows">{reason}</p>}
            {dueOn !== null && (
              <p>
                {t('results.decidedBy', { day: showDay(dueOn, language) })} {renderCase?.(caseId, t('results.openCase'))}
              </p>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}

interface MendingProps {
  items: readonly z.output<typeof Mending>[]
  ofLastYear?: boolean
  /** Set when the user is responsible for reporting the rectification. */
  renderCase?: RenderCase
}

export function ToMend({ items, ofLastYear = false, renderCase }: MendingProps) {
  const t = useT()
  const title = t(ofLastYear ? 'results.lastYear' : 'results.mending')
  if (items.length === 0) return null
  return (
    <section className="card" aria-label={title}>
      <h2>{title}</h2>
      <ul className="result-items">
        {items.map(({ code, name, problem, state, stands, caseId }) => (
          <li key={code}>
            <b>{name}</b>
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
