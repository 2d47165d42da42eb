/**
 * Home visit list (上门清单): what the station's agent collects and delivers at each household. A row opens its case and disappears when
 * the step is taken. The printed list has checkboxes.
 */
import type { ReturnsOf } from '#contract/operation'
import { errands, listRound } from '#contract/public-services/services'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import '../../../../shared/public-services/stations/translations.ts'
import { CaseDetailPane } from '../../../core/cases/CaseDetailPane.tsx'
import { useToday } from '../../../ui/field/today.ts'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import './round.css'

type Errand = ReturnsOf<typeof listRound>['items'][number]

function useColumns(): ListColumn<Errand>[] {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const today = useToday()
  const detailsOf = ({ errand, words, what }: Errand): string =>
    [errand === 'COLLECT' || errand === 'DELIVER' ? localize(words) : '', localize(what)].filter(Boolean).join(' · ')
  return [
    {
      key: 'house',
      title: t('stations.round.house'),
      cell: ({ house, name, phone }) => (
        <div className="errand">
          <b>{house}</b>
          <span>
            {name} {phone !== '' && <a href={`tel:${phone}`}>{phone}</a>}
          </span>
        </div>
      ),
      value: ({ house, name, phone }) => [house, name, phone].filter(Boolean).join(' '),
    },
    {
      key: 'errand',
      title: t('stations.round.errand'),
      cell: (row) => (
        <div className="errand errand-to-tick">
          <b>{t(errands.words[row.errand])}</b>
          <span>{detailsOf(row)}</span>
        </div>
      ),
      value: (row) => `${t(errands.words[row.errand])} ${detailsOf(row)}`,
    },
    {
      key: 'due',
      title: t('stations.round.due'),
      hideWhenNarrow: true,
      cell: ({ due }) => due !== null && <span className={due < today ? 'late' : undefined}>{formatDate(due, language)}</span>,
      value: ({ due }) => due && formatDate(due, language),
    },
  ]
}

export function HomeVisitsPage() {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const organisationId = useSession().post?.organisationId ?? ''
  const request = useOperation(listRound, { params: { organisationId } })
  const items = request.data?.items ?? []
  const columns = useColumns()
  return (
    <ListPage
      label={t(pageTitle('round'))}
      note={t('stations.round.note')}
      totals={request.data && t('stations.round.sum', { n: new Set(items.map(({ house }) => house)).size, things: items.length })}
      request={request}
      empty={t('stations.round.none')}
      columns={columns}
      idOf={({ id }) => id}
      panes={{
        case: (caseId) => ({ title: t(pageTitle('round')), body: <CaseDetailPane organisationId={organisationId} caseId={caseId} /> }),
      }}
    >
      <p className="on-paper">{t('stations.round.printed', { day: formatDate(today, language) })}</p>
    </ListPage>
  )
}
