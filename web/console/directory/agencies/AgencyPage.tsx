/**
 * My agency (本机构). The head of an agency edits its name, address, phone and hours, assigns matters to departments, and closes
 * subordinate agencies.
 */
import { getAgency, matters } from '#contract/directory/agencies'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { type Agency, AgencyRecord } from './AgencyRecord.tsx'

export function AgencyPage() {
  const t = useT()
  const address = useUrlState()
  const { post } = useSession()
  const columns = useColumns()
  const request = useOperation(getAgency, { params: { agencyId: post?.organisationId ?? '' } }, { enabled: post !== null })
  return (
    <QueryBoundary request={request}>
      {(agency) => {
        const all: Agency[] = [agency, ...agency.departments, ...agency.stations]
        const open = all.find(({ id }) => id === address.get('agency'))
        return (
          <SplitView
            list={
              <>
                <div className="toolbar">
                  <span className="quiet">{t('console.agencies.note')}</span>
                </div>
                <DataTable
                  label={t('console.agencies.title')}
                  columns={columns}
                  rows={all}
                  idOf={({ id }) => id}
                  openId={open?.id}
                  onOpen={({ id }) => address.set({ agency: id })}
                />
              </>
            }
            record={
              open === undefined
                ? null
                : { key: open.id, title: open.name, body: <AgencyRecord agency={open} government={agency} all={all} /> }
            }
            onClose={() => address.set({ agency: undefined })}
          />
        )
      }}
    </QueryBoundary>
  )
}

function useColumns(): Column<Agency>[] {
  const t = useT()
  return [
    { key: 'name', title: t('console.agencies.name'), cell: ({ name }) => <b>{name}</b> },
    {
      key: 'matters',
      title: t('console.agencies.matters'),
      cell: (agency) => agency.matters.map((each) => t(matters.words[each])).join('、') || '—',
    },
    { key: 'phone', title: t('console.agencies.phone'), cell: ({ phone }) => phone || '—' },
    { key: 'hours', title: t('console.agencies.hours'), cell: ({ hours }) => hours || '—', hideWhenNarrow: true },
  ]
}
