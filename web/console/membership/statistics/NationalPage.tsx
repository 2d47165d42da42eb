/** Roster comparison (名册核对): differences from the national roster, by person and field. */
import { Button } from 'antd'
import {
  differenceKinds,
  dropNationalRoster,
  listDifferences,
  nationalItems,
  type plainItems,
  takeItem,
} from '#contract/membership/national'
import type { ReturnsOf } from '#contract/operation'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { translate, useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { NewPhoneCodes } from '../../administration/activation/NewPhoneCodes.tsx'
import { ImportButton } from '../../administration/imports/ImportButton.tsx'
import { pageTitle } from '../../ui/navigation.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { MemberPane } from '../../directory/members/MemberPane.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { RosterFiles } from './RosterFiles.tsx'
import './statistics.css'

type Differences = ReturnsOf<typeof listDifferences>
type Difference = Differences['items'][number]

const tones = { DIFFERS: 'wait', ONLY_HERE: 'accent', ONLY_THERE: 'late' } as const

export function NationalPage({ organisation: { id: organisationId } }: { organisation: Organisation }) {
  const t = useT()
  const filters = useFilters({
    kind: { type: 'one of', label: t('statistics.national.kind'), none: t('statistics.national.anyKind'), options: differenceKinds },
  })
  const request = usePagedOperation(listDifferences, { params: { organisationId }, query: { ...filters.chosen, limit: 100 } })
  const columns = useColumns(organisationId)
  const first = request.data?.pages[0]
  return (
    <ListPage
      label={t(pageTitle('national'))}
      filters={filters}
      request={request}
      empty={t(first?.uploaded ? 'statistics.national.alike' : 'statistics.national.none')}
      totals={first?.uploaded ? t('statistics.national.totals', { same: first.same, ...first.counts }) : undefined}
      above={first && <RosterUpload organisationId={organisationId} uploaded={first.uploaded} />}
      renderActions={(open) => <Button onClick={() => open('files', 'yes')}>{t('statistics.national.files')}</Button>}
      idOf={(row) => (row.memberId === null ? row.key : `${row.organisationId}~${row.memberId}`)}
      columns={columns}
      panes={{
        member(id) {
          const [branchId = '', memberId] = id.split('~')
          if (memberId === undefined) return undefined
          return {
            title: t('statistics.national.record'),
            body: <MemberPane branchId={branchId} memberId={memberId} newId="" onDone={() => {}} />,
          }
        },
        files: () => ({ title: t('statistics.national.files'), wide: true, body: <RosterFiles organisationId={organisationId} /> }),
      }}
    />
  )
}

function useColumns(organisationId: string): ListColumn<Difference>[] {
  const t = useT()
  return [
    { key: 'name', title: t('statistics.national.person'), cell: (row) => row.name },
    { key: 'number', title: t(nationalItems.words.identityNumber), hideWhenNarrow: true, cell: (row) => row.identityMasked },
    { key: 'branch', title: t('statistics.branch'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
    {
      key: 'kind',
      title: t('statistics.national.kind'),
      cell: ({ kind }) => t(differenceKinds.words[kind]),
      tone: ({ kind }) => tones[kind],
    },
    {
      key: 'what',
      title: t('statistics.national.what'),
      cell: (row) => <FieldDifferences organisationId={organisationId} difference={row} />,
      value: ({ fields, note }) =>
        [...fields.map((field) => `${t(nationalItems.words[field.item])} ${describeValues(field)}`), ...(note ? [t(note)] : [])].join(' '),
    },
  ]
}

function RosterUpload({ organisationId, uploaded }: { organisationId: string; uploaded: Differences['uploaded'] }) {
  const t = useT()
  const language = useLanguage()
  const canUpload = usePermission()('import:member')
  const dropping = useAction(dropNationalRoster)
  const params = { organisationId }

  return (
    <section className="stack">
      <p>
        {uploaded
          ? t('statistics.national.uploaded', { name: uploaded.byName, day: formatDate(uploaded.on, language) })
          : t('statistics.national.how')}
      </p>
      {canUpload && (
        <div className="buttons">
          <ImportButton kind="national" organisationId={organisationId} />
          {uploaded && (
            <Button type="link" onClick={() => void dropping.run({ params }).catch(() => {})}>
              {t('statistics.national.drop')}
            </Button>
          )}
        </div>
      )}
      <FormError problem={dropping.problem} />
      <NewPhoneCodes />
    </section>
  )
}

const describeValues = ({ here, there }: Difference['fields'][number]): string =>
  translate('statistics.national.both', { here: translate(here) || '—', there: translate(there) || '—' })

function FieldDifferences({
  organisationId,
  difference: { memberId, name, fields, note },
}: {
  organisationId: string
  difference: Difference
}) {
  const t = useT()
  const toast = useToast()
  const canEdit = usePermission()('write:member')
  const taking = useAction(takeItem)

  function acceptNationalValue({ item, there }: Difference['fields'][number]) {
    taking
      .run({ params: { organisationId, memberId: memberId ?? '' }, body: { item: item as (typeof plainItems)[number], there: there.zh } })
      .then(
        () => toast(t('statistics.national.taken', { name, item: t(nationalItems.words[item]), value: t(there) })),
        () => {},
      )
  }

  return (
    <div className="in-full">
      {fields.map((field) => {
        const item = t(nationalItems.words[field.item])
        return (
          <p key={field.item}>
            <b>{item}</b> {describeValues(field)}{' '}
            {field.canTake && canEdit && (
              <button
                type="button"
                className="link"
                aria-label={t('statistics.national.takeNamed', { name, item })}
                disabled={taking.busy}
                onClick={() => acceptNationalValue(field)}
              >
                {t('statistics.national.take')}
              </button>
            )}
          </p>
        )
      })}
      {note && <p className="quiet">{t(note)}</p>}
      <FormError problem={taking.problem} />
    </div>
  )
}
