/** Estimated savings with their breakdown: cost parameters, subordinate places and, within a county, the calculation for each case. */
import { numberInParts } from '#contract/core/cases'
import { countSavings, listSavings } from '#contract/public-services/savings'
import { useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { arithmeticOf, confidenceOf, inYuan } from '../../../shared/public-services/ratings/translations.ts'
import { dateText } from '../../ui/dates.ts'
import { FigureCard, KeyFigures } from '../../ui/KeyFigures.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { placeColumn, PlaceBreadcrumbs, type ViewProps } from './Places.tsx'

export function Savings({ input, hrefOf }: ViewProps) {
  const t = useT()
  const request = useOperation(countSavings, input)
  const sums: Column<{ cases: number; trips: number; fen: number }>[] = [
    { key: 'cases', title: t('ratings.saved.cases'), number: true, cell: ({ cases }) => cases },
    { key: 'trips', title: t('ratings.saved.trips'), number: true, cell: ({ trips }) => trips },
    { key: 'fen', title: t('ratings.saved.amount'), number: true, cell: ({ fen }) => inYuan(fen) },
  ]
  return (
    <QueryBoundary request={request}>
      {({ trail, all, costs, below }) => (
        <div className="stack">
          <PlaceBreadcrumbs trail={trail} hrefOf={hrefOf} />
          <KeyFigures>
            <FigureCard
              title={t('ratings.saved.amount')}
              value={inYuan(all.fen)}
              note={t('ratings.saved.of', { cases: all.cases, trips: all.trips })}
            >
              <small>{t('ratings.saved.means')}</small>
            </FigureCard>
          </KeyFigures>
          {costs.length > 0 && (
            <DataTable
              label={t('ratings.saved.cost')}
              rows={costs}
              idOf={({ cost }) => cost.version}
              columns={[
                { key: 'source', title: t('ratings.saved.cost'), cell: ({ cost }) => confidenceOf(cost) },
                { key: 'version', title: t('ratings.saved.version'), cell: ({ cost }) => cost.version },
                { key: 'fare', title: t('ratings.saved.fare'), number: true, cell: ({ cost }) => inYuan(cost.fare) },
                { key: 'time', title: t('ratings.saved.time'), number: true, cell: ({ cost }) => inYuan(cost.time) },
                ...sums,
              ]}
            />
          )}
          {below.length > 0 && (
            <DataTable
              label={t('ratings.place')}
              rows={below}
              idOf={({ id }) => id}
              columns={[placeColumn(t('ratings.place'), hrefOf), ...sums]}
            />
          )}
          {all.cases > 0 && (all.opens ? <CaseSavings input={input} /> : <p className="quiet">{t('ratings.saved.further')}</p>)}
        </div>
      )}
    </QueryBoundary>
  )
}

function CaseSavings({ input }: Pick<ViewProps, 'input'>) {
  const t = useT()
  const request = usePagedOperation(listSavings, input)
  return (
    <QueryBoundary request={request}>
      {({ items }) => (
        <DataTable
          label={t('ratings.saved.each')}
          rows={items}
          idOf={({ id }) => id}
          more={request.hasNextPage ? { busy: request.isFetchingNextPage, fetch: () => void request.fetchNextPage() } : undefined}
          columns={[
            { key: 'what', title: t('ratings.saved.each'), cell: ({ words }) => t(words) },
            { key: 'number', title: t('console.cases.number'), cell: ({ number }) => numberInParts(number), hideWhenNarrow: true },
            { key: 'day', title: t('ratings.saved.day'), cell: ({ closedOn }) => dateText(closedOn) },
            { key: 'sum', title: t('ratings.saved.arithmetic'), cell: arithmeticOf },
            { key: 'version', title: t('ratings.saved.version'), cell: ({ cost }) => cost.version, hideWhenNarrow: true },
            { key: 'fen', title: t('ratings.saved.amount'), number: true, cell: ({ fen }) => inYuan(fen) },
          ]}
        />
      )}
    </QueryBoundary>
  )
}
