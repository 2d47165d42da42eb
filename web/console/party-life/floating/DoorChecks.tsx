/**
 * Entry checks (门口核验): the passes shown at gatherings and the hosts' decisions. A person always decides; the system never denies entry.
 */
import { Button } from 'antd'
import type { z } from 'zod'
import { type DoorCheck as Shape, listDoorChecks } from '#contract/party-life/passes'
import { formatDateTime } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { translate, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { useUrlState } from '../../ui/urls.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { renderStatus, type Status, statusCell } from '../../ui/list/renderCell.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'

type DoorCheck = z.output<typeof Shape>

export function DoorChecks({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const address = useUrlState()
  const gatheringId = address.get('gathering')
  const query = { ...(gatheringId ? { gatheringId } : {}), limit: 100 }
  const request = usePagedOperation(listDoorChecks, { params: { organisationId: organisation.id }, query })
  const columns = useDoorColumns()
  return (
    <ListPage
      label={t('console.floating.section.door')}
      note={t('console.floating.door.note')}
      request={request}
      empty={t('console.floating.door.none')}
      columns={columns}
      idOf={(row) => row.id}
      renderActions={() =>
        gatheringId !== undefined && (
          <Button onClick={() => address.set({ gathering: undefined })}>{t('console.floating.door.allGatherings')}</Button>
        )
      }
      panes={{
        id: (openId) => {
          const check = request.data?.items.find(({ id }) => id === openId)
          return check && { title: t('console.floating.door.record'), body: <DoorPane check={check} /> }
        },
      }}
    />
  )
}

const describeDecision = ({ admitted }: { admitted: boolean }): Status =>
  admitted ? ['ok', translate('console.floating.door.admitted')] : ['wait', translate('console.floating.door.notAdmitted')]

function useDoorColumns(): ListColumn<DoorCheck>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    { key: 'at', title: t('console.floating.door.at'), cell: (row) => dateTimeText(row.at) },
    {
      key: 'name',
      title: t('console.floating.name'),
      isBold: true,
      cell: (row) => row.name || '—',
      tags: (row) => [row.elsewhere && t('console.floating.door.elsewhereShort')],
    },
    { key: 'admitted', title: t('console.floating.door.decision'), ...statusCell(describeDecision) },
    { key: 'outcome', title: t('console.floating.door.outcome'), cell: (row) => localize(row.sentence) },
    { key: 'branch', title: t('console.floating.homeBranch'), cell: (row) => placeName(row.branch || '—'), hideWhenNarrow: true },
    { key: 'note', title: t('console.floating.note'), cell: (row) => row.note || '—', hideWhenNarrow: true },
    { key: 'by', title: t('console.floating.door.by'), cell: (row) => row.byName, hideWhenNarrow: true },
  ]
}

function DoorPane({ check }: { check: DoorCheck }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  return (
    <>
      <p className="member-name">
        <b>{check.name || '—'}</b> {renderStatus(describeDecision(check))}
      </p>
      <p>{localize(check.sentence)}</p>
      {check.elsewhere && (
        <section className="card late-edge" aria-label={t('console.floating.door.elsewhereShort')}>
          <p>
            <b>{t('console.floating.door.elsewhereShort')}</b>
          </p>
          <p>{t('console.floating.door.elsewhere')}</p>
        </section>
      )}
      <DescriptionList
        facts={[
          [t('console.floating.homeBranch'), check.branch],
          [t('console.floating.door.at'), formatDateTime(check.at, language)],
          [t('console.floating.door.receivedAt'), formatDateTime(check.receivedAt, language)],
          [t('console.floating.door.by'), check.byName],
          [t('console.floating.note'), check.note],
        ]}
      />
    </>
  )
}
