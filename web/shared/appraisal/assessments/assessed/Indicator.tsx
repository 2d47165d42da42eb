/**
 * An indicator with a unit's score. It expands to show the formula, its figures and their source rows. Used by units, experts and the
 * office.
 */
import { type ReactNode, useState } from 'react'
import type { z } from 'zod'
import { bands, type Indicator as Declared, indicatorKinds, type Reckoning } from '#contract/appraisal/assessments'
import { type Fact, type FactQuery, type FactRows, factsIn, factWords } from '#contract/appraisal/facts'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { Operation } from '#contract/operation'
import { formatPoints, type MeasuredValues } from '#rules'
import { placeName } from '../../../directory/areas/placeName.ts'
import { useLocalize, useT } from '../../../i18n.ts'
import { formatMark } from '../marks.ts'
import { usePagedOperation } from '../../../query.ts'
import { Failed, Loading } from '../../../states.tsx'
import { formulaInWords } from './translations.ts'

type Indicator = z.output<typeof Declared>
type ScoreLine = z.output<typeof Reckoning>['lines'][number]
type Params = Record<string, string>
type FactRowsOperation = Operation<z.ZodType<Params>, typeof FactQuery, z.ZodType, typeof FactRows>

/** The source of the rows: an operation that takes `FactQuery` and returns `FactRows`. */
export interface FactRowsSource {
  operation: FactRowsOperation
  params: Params
  /** Renders content below a row that has meeting records. */
  renderRecords?: (gatheringIds: readonly string[], fact: Fact) => ReactNode
}

interface Props {
  indicator: Indicator
  /** The result of `measure`, including the figures. */
  measured: MeasuredValues
  /** The indicator's line in the score calculation. */
  line?: ScoreLine | undefined
  rows: FactRowsSource
  /** Whether it is expanded initially. */
  open?: boolean
  /** Extra content shown when expanded. */
  children?: ReactNode
}

/** Lists the rows behind a fact. `kept` is the count used for scoring, which may differ from the current count. */
function FactRowList({ fact, kept, rows: { operation, params, renderRecords } }: { fact: Fact; kept: number; rows: FactRowsSource }) {
  const [t, localize] = [useT(), useLocalize()]
  const { data, error, refetch, hasNextPage, fetchNextPage, isFetching } = usePagedOperation(operation, {
    params,
    query: { fact, limit: 20 },
  })
  if (data === undefined) return error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />
  const count = data.pages[0]?.count ?? 0
  return (
    <>
      {count !== kept && <p className="wait">{t('schemes.rows.changed', { kept, count })}</p>}
      {count === 0 && <p className="quiet">{t('schemes.rows.none')}</p>}
      <ul className="fact-rows" aria-label={t(factWords[fact])}>
        {data.items.map(({ organisationName, day, what, lacks, gatheringIds = [] }, n) => (
          // oxlint-disable-next-line react/no-array-index-key -- rows have no ids, and are only added at the end
          <li key={n}>
            <b>{placeName(organisationName)}</b>
            <time dateTime={day}>{day}</time>
            <span>
              {lacks && <span className="flag late">{t('schemes.rows.lacks')}</span>} {localize(what)}
            </span>
            {gatheringIds.length > 0 && renderRecords?.(gatheringIds, fact)}
          </li>
        ))}
      </ul>
      {hasNextPage && (
        <button type="button" className="text" disabled={isFetching} onClick={() => void fetchNextPage()}>
          {t('schemes.rows.more', { count: count - data.items.length })}
        </button>
      )}
    </>
  )
}

function FormulaFigures({ indicator: { code, formula = '' }, measured, rows }: Props) {
  const t = useT()
  const [selectedFact, selectFact] = useState<Fact>()
  return (
    <>
      <p>
        {formulaInWords(formula)} → <b>{formulaInWords(formula, measured)}</b>
      </p>
      {measured[code] === null && <p className="quiet">{t('schemes.byZero')}</p>}
      <div className="chips">
        {factsIn(formula).map((fact) => (
          <button
            key={fact}
            type="button"
            className="chip"
            aria-pressed={fact === selectedFact}
            onClick={() => selectFact(fact === selectedFact ? undefined : fact)}
          >
            {t(factWords[fact])} <b>{measured[fact]}</b>
          </button>
        ))}
      </div>
      {selectedFact !== undefined && <FactRowList key={selectedFact} fact={selectedFact} kept={measured[selectedFact] ?? 0} rows={rows} />}
    </>
  )
}

/** Shows the score, such as 12.5 / 14 or −1, or a label if there is no number. */
function IndicatorScore({ indicator: { kind, weight, code }, line, measured }: Props) {
  const t = useT()
  const points = line?.points ?? null
  if (kind === 'VETO') return <span className={measured[code] ? 'bad' : 'quiet'}>{line === undefined ? '' : t(line.sentence)}</span>
  if (kind === 'DEDUCTION' || kind === 'BONUS')
    return <b>{points === null ? '' : `${points > 0 ? '+' : points < 0 ? '−' : ''}${formatPoints(Math.abs(points))}`}</b>
  return (
    <span>
      {points === null ? (
        <span className="quiet">{kind === 'RUBRIC' ? t(indicatorKinds.words.RUBRIC) : line && t('schemes.notApplied')}</span>
      ) : (
        <b>{formatPoints(points)}</b>
      )}
      <span className="quiet"> / {formatPoints(weight)}</span>
    </span>
  )
}

export function IndicatorLine(props: Props) {
  const { indicator, line, open = false, children } = props
  const { code, name, kind, weight, about, formula, rubric, atMost = 'POOR' } = indicator
  const t = useT()
  const isAdjustment = kind === 'DEDUCTION' || kind === 'BONUS'
  return (
    <details className="indicator" open={open}>
      <summary>
        <span className="quiet">{code}</span>
        <span>{t(schemeText(name))}</span>
        <IndicatorScore {...props} />
      </summary>
      <div className="inset">
        {about !== undefined && <p className="prose">{t(schemeText(about))}</p>}
        {formula !== undefined && <FormulaFigures {...props} />}
        {rubric?.map(({ from, words }) => (
          <p key={from}>
            <span className="tag">{t('schemes.fromMark', { from: formatMark(from, weight) })}</span> {t(schemeText(words))}
          </p>
        ))}
        {(isAdjustment || kind === 'VETO') && (
          <p className="quiet">
            {isAdjustment ? t('schemes.upTo', { most: formatPoints(weight) }) : t('schemes.atMost', { band: t(bands.words[atMost]) })}
            {formula === undefined && t('schemes.byOffice')}
          </p>
        )}
        {Boolean(line?.points) && line !== undefined && <p className="quiet">{t(line.sentence)}</p>}
        {children}
      </div>
    </details>
  )
}

interface TreeProps extends Pick<Props, 'measured' | 'rows'> {
  indicators: readonly Indicator[]
  lines: readonly ScoreLine[]
  /** Renders extra content for an indicator. */
  more?: (indicator: Indicator) => ReactNode
}

/** Lists all indicators under their group headings. */
export function Indicators({ indicators, lines, more, ...same }: TreeProps) {
  const t = useT()
  return (
    <div className="indicators">
      {indicators.map((each) =>
        each.kind === 'GROUP' ? (
          <h3 key={each.code}>
            {each.code} {t(schemeText(each.name))}
          </h3>
        ) : (
          <IndicatorLine key={each.code} indicator={each} line={lines.find(({ code }) => code === each.code)} {...same}>
            {more?.(each)}
          </IndicatorLine>
        ),
      )}
    </div>
  )
}
