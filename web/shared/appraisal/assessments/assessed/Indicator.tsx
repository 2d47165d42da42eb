/**
 * An indicator with a unit's score. It expands to show the formula, its figures and their source rows. Used by units, experts and the
 * office.
 */
import { type ReactNode, useState } from 'react'
import type { z } from 'zod'
import { bands, type Indicator as Declared, indicatorKinds, type Reckoning } from '#contract/appraisal/assessments'
import { type Fact, type FactQuery, type FactRows, factsIn, factWords } from '#contract/appraisal/facts'
import type { Operation } from '#contract/operation'
import { formatPoints, type Measured } from '#rules'
import { useLocalize, useT } from '../../../i18n.ts'
import { usePagedOperation } from '../../../query.ts'
import { Failed, Loading } from '../../../states.tsx'
import { formulaInWords } from './translations.ts'

type Indicator = z.output<typeof Declared>
type Line = z.output<typeof Reckoning>['lines'][number]
type Params = Record<string, string>
type OfRows = Operation<z.ZodType<Params>, typeof FactQuery, z.ZodType, typeof FactRows>

/** The source of the rows: an operation that takes `FactQuery` and returns `FactRows`. */
export interface RowsAt {
  operation: OfRows
  params: Params
  /** Renders content below a row that has meeting records. */
  renderRecords?: (gatheringIds: readonly string[], fact: Fact) => ReactNode
}

interface Props {
  indicator: Indicator
  /** The result of `measure`, including the figures. */
  measured: Measured
  /** The indicator's line in the score calculation. */
  line?: Line | undefined
  rows: RowsAt
  /** Whether it is expanded initially. */
  open?: boolean
  /** Extra content shown when expanded. */
  children?: ReactNode
}

/** Lists the rows behind a fact. `kept` is the count used for scoring, which may differ from the current count. */
function Rows({ fact, kept, rows: { operation, params, renderRecords } }: { fact: Fact; kept: number; rows: RowsAt }) {
  const [t, say] = [useT(), useLocalize()]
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
            <b>{organisationName}</b>
            <time dateTime={day}>{day}</time>
            <span>
              {lacks && <span className="flag late">{t('schemes.rows.lacks')}</span>} {say(what)}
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

function Figures({ indicator: { code, formula = '' }, measured, rows }: Props) {
  const t = useT()
  const [shown, show] = useState<Fact>()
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
            aria-pressed={fact === shown}
            onClick={() => show(fact === shown ? undefined : fact)}
          >
            {t(factWords[fact])} <b>{measured[fact]}</b>
          </button>
        ))}
      </div>
      {shown !== undefined && <Rows key={shown} fact={shown} kept={measured[shown] ?? 0} rows={rows} />}
    </>
  )
}

/** Shows the score, such as 12.5 / 14 or −1, or a label if there is no number. */
function Found({ indicator: { kind, weight, code }, line, measured }: Props) {
  const t = useT()
  const given = line?.points ?? null
  if (kind === 'VETO') return <span className={measured[code] ? 'bad' : 'quiet'}>{line === undefined ? '' : t(line.sentence)}</span>
  if (kind === 'DEDUCTION' || kind === 'BONUS')
    return <b>{given === null ? '' : `${given > 0 ? '+' : given < 0 ? '−' : ''}${formatPoints(Math.abs(given))}`}</b>
  return (
    <span>
      {given === null ? (
        <span className="quiet">{kind === 'RUBRIC' ? t(indicatorKinds.words.RUBRIC) : line && t('schemes.notApplied')}</span>
      ) : (
        <b>{formatPoints(given)}</b>
      )}
      <span className="quiet"> / {formatPoints(weight)}</span>
    </span>
  )
}

export function IndicatorLine(props: Props) {
  const { indicator, line, open = false, children } = props
  const { code, name, kind, weight, about, formula, rubric, atMost = 'POOR' } = indicator
  const t = useT()
  const isOnTop = kind === 'DEDUCTION' || kind === 'BONUS'
  return (
    <details className="indicator" open={open}>
      <summary>
        <span className="quiet">{code}</span>
        <span>{name}</span>
        <Found {...props} />
      </summary>
      <div className="inset">
        {about !== undefined && <p className="prose">{about}</p>}
        {formula !== undefined && <Figures {...props} />}
        {rubric?.map(({ from, words }) => (
          <p key={from}>
            <span className="tag">{t('schemes.fromMark', { from: formatPoints(from) })}</span> {words}
          </p>
        ))}
        {(isOnTop || kind === 'VETO') && (
          <p className="quiet">
            {isOnTop ? t('schemes.upTo', { most: formatPoints(weight) }) : t('schemes.atMost', { band: t(bands.words[atMost]) })}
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
  lines: readonly Line[]
  /** Renders extra content for an indicator. */
  more?: (indicator: Indicator) => ReactNode
}

/** Lists all indicators under their group headings. */
export function Indicators({ indicators, lines, more, ...same }: TreeProps) {
  return (
    <div className="indicators">
      {indicators.map((each) =>
        each.kind === 'GROUP' ? (
          <h3 key={each.code}>
            {each.code} {each.name}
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
