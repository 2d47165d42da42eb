/** The satisfaction rate, always shown with the response rate and the number of excluded ratings. */
import type { ReturnsOf } from '#contract/operation'
import { countRatings, ratingLevels, ratingReasons } from '#contract/public-services/ratings'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { formatPercent } from '../../../shared/portal/overview/figures.ts'
import { useOperation } from '../../../shared/query.ts'
import { useToday } from '../../ui/field/today.ts'
import { FigureCard, KeyFigures } from '../../ui/KeyFigures.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { placeColumn, PlaceBreadcrumbs, type ViewProps } from './Places.tsx'

type Figures = ReturnsOf<typeof countRatings>['all']

const formatRate = (part: number, of: number) => `${Number(formatPercent(part / of))}%`
const formatSatisfaction = ({ given }: Figures) => (given === null ? '—' : formatRate(given.satisfied, given.rated))
const formatResponseRate = ({ given, excluded, closed }: Figures) => (given === null ? '—' : formatRate(given.rated + excluded, closed))

export function Satisfaction({ input, hrefOf }: ViewProps) {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const request = useOperation(countRatings, input)
  const { publishedOn = today } = request.data ?? {}
  const hiddenReason = publishedOn > today ? t('ratings.notYet', { day: formatDate(publishedOn, language) }) : t('ratings.few')
  const columns: Column<Figures>[] = [
    placeColumn(t('ratings.place'), hrefOf),
    { key: 'closed', title: t('ratings.closed'), number: true, cell: ({ closed }) => closed },
    { key: 'rated', title: t('ratings.rated'), number: true, cell: ({ given }) => given?.rated ?? t('ratings.hidden') },
    { key: 'satisfaction', title: t('ratings.satisfaction'), number: true, cell: formatSatisfaction },
    { key: 'response', title: t('ratings.response'), number: true, cell: formatResponseRate },
    { key: 'excluded', title: t('ratings.excluded'), number: true, cell: ({ excluded }) => excluded },
    { key: 'receipt', title: t('ratings.receipt.title'), number: true, cell: ({ byReceipt }) => byReceipt?.rated ?? '—' },
  ]
  return (
    <QueryBoundary request={request}>
      {({ trail, all, below }) => (
        <div className="stack">
          <PlaceBreadcrumbs trail={trail} hrefOf={hrefOf} />
          <KeyFigures>
            <FigureCard
              title={t('ratings.satisfaction')}
              value={formatSatisfaction(all)}
              note={all.given === null ? hiddenReason : t('ratings.satisfiedOf', { n: all.given.satisfied, of: all.given.rated })}
            >
              <small>{t('ratings.satisfactionMeans')}</small>
            </FigureCard>
            <FigureCard
              title={t('ratings.response')}
              value={formatResponseRate(all)}
              note={t('ratings.ratedOf', { n: all.given === null ? '—' : all.given.rated + all.excluded, of: all.closed })}
            >
              <small>{t('ratings.responseMeans')}</small>
            </FigureCard>
            <FigureCard title={t('ratings.excluded')} value={all.excluded}>
              <small>{t('ratings.excludedMeans')}</small>
            </FigureCard>
            <FigureCard
              title={t('ratings.receipt.title')}
              value={all.byReceipt?.rated ?? null}
              note={all.byReceipt === null ? undefined : t('ratings.receipt.figures', all.byReceipt)}
            >
              <small>{t('ratings.receipt.means')}</small>
            </FigureCard>
          </KeyFigures>
          {all.given !== null && <RatingBreakdown given={all.given} />}
          {below.length > 0 && <DataTable label={t('ratings.place')} columns={columns} rows={below} idOf={({ id }) => id} />}
          <p className="quiet">{t('ratings.counted')}</p>
        </div>
      )}
    </QueryBoundary>
  )
}

function RatingBreakdown({ given: { levels, reasons } }: { given: NonNullable<Figures['given']> }) {
  const t = useT()
  return (
    <div className="stack rating-pair">
      <DataTable
        label={t('ratings.level')}
        rows={ratingLevels}
        idOf={String}
        columns={[
          { key: 'level', title: t('ratings.level'), cell: (level) => t(ratingLevels.words[level]) },
          { key: 'count', title: t('ratings.rated'), number: true, cell: (level) => levels[level] },
        ]}
      />
      <DataTable
        label={t('ratings.reason')}
        rows={ratingReasons}
        idOf={String}
        columns={[
          { key: 'reason', title: t('ratings.reason'), cell: (reason) => t(ratingReasons.words[reason]) },
          { key: 'good', title: t('ratings.praised'), number: true, cell: (reason) => reasons[reason].good },
          { key: 'bad', title: t('ratings.faulted'), number: true, cell: (reason) => reasons[reason].bad },
        ]}
      />
    </div>
  )
}
