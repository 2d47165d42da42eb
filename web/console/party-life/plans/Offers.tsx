/** The annual plans that a committee offers to its branches, and how many have adopted each. */
import { Button } from 'antd'
import type { ReactElement, ReactNode } from 'react'
import { listOffers, withdrawOffer } from '#contract/party-life/planOffers'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { describeEntry } from '../../../shared/party-life/plans/seriesForm.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useToday } from '../../ui/field/today.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { type Offer, OfferForm } from './OfferForm.tsx'

export function Offers({ organisationId, above }: { organisationId: string; above?: ReactNode }): ReactElement {
  const t = useT()
  const request = useOperation(listOffers, { params: { organisationId } })
  const today = useToday()
  const thisYear = today.slice(0, 4)
  const offerOf = (year: string): Offer | undefined => request.data?.items.find((offer) => offer.year === year)
  const years = [thisYear, String(Number(thisYear) + 1)]
  // In the last quarter, offices plan the next year.
  const freeYears = (today.slice(5) >= '10' ? years.toReversed() : years).filter((year) => offerOf(year) === undefined)
  return (
    <ListPage
      label={t('console.offers.title')}
      above={above}
      note={t('console.offers.about')}
      request={request}
      empty={t('console.offers.empty')}
      columns={useColumns()}
      idOf={({ year }) => year}
      adds={{ words: t('console.offers.publish'), disabled: request.data === undefined || freeYears.length === 0 }}
      panes={{
        offer(year, open) {
          const offer = offerOf(year)
          const onEdit = year < thisYear ? undefined : () => open('new', year)
          return offer && { title: t('console.year.of', { year }), body: <OfferDetail {...{ organisationId, offer, onEdit }} /> }
        },
        new(year, open) {
          const offer = offerOf(year)
          return (
            request.data && {
              title: offer === undefined ? t('console.offers.publish') : t('console.year.of', { year }),
              body: (
                <OfferForm organisationId={organisationId} offer={offer} freeYears={freeYears} onDone={(saved) => open('offer', saved)} />
              ),
            }
          )
        },
      }}
    />
  )
}

function useColumns(): ListColumn<Offer>[] {
  const t = useT()
  const counts = (['branches', 'adopted', 'outdated', 'declined', 'unanswered'] as const).map((key): ListColumn<Offer> => ({
    key,
    title: t(`console.offers.${key}`),
    cell: (offer) => offer[key],
    number: true,
    hideWhenNarrow: key === 'outdated',
  }))
  return [
    { key: 'year', title: t('console.offers.year'), cell: ({ year }) => year, namesRow: true },
    ...counts,
    {
      key: 'state',
      title: t('console.kits.state'),
      cell: ({ withdrawnAt }) => t(withdrawnAt === null ? 'console.kits.offered' : 'console.kits.withdrawn'),
      tone: ({ withdrawnAt }) => (withdrawnAt === null ? 'ok' : 'calm'),
    },
  ]
}

interface OfferDetailProps {
  organisationId: string
  offer: Offer
  /** Undefined for a past year. */
  onEdit: (() => void) | undefined
}

function OfferDetail({ organisationId, offer, onEdit }: OfferDetailProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { run, busy, problem } = useAction(withdrawOffer)
  const { year, version, withdrawnAt } = offer
  return (
    <div className="stack">
      <DescriptionList
        facts={[
          [t('console.kits.since'), formatDate(offer.publishedAt, language)],
          withdrawnAt !== null && [t('console.kits.until'), formatDate(withdrawnAt, language)],
        ]}
      />
      {offer.note !== '' && <p className="prose">{offer.note}</p>}
      <h3>{t('console.offers.entries')}</h3>
      <ol className="points">
        {offer.entries.map((entry) => (
          <li key={entry.id}>
            <b>{entry.title}</b> {describeEntry(t, entry)}
          </li>
        ))}
      </ol>
      <FormError problem={problem} />
      {onEdit && (
        <div className="buttons">
          <Button onClick={onEdit}>{t(withdrawnAt === null ? 'console.offers.revise' : 'console.offers.offerAgain')}</Button>
          {withdrawnAt === null && (
            <Button loading={busy} onClick={() => void run({ params: { organisationId, year }, body: { version } }).catch(() => {})}>
              {t('console.kits.withdraw')}
            </Button>
          )}
          <span className="quiet">{t('console.offers.withdrawHint')}</span>
        </div>
      )}
    </div>
  )
}
