import { Button, Segmented } from 'antd'
import { type ReactElement, useState } from 'react'
import { listAnnouncementReceipts, receiptStates, remindAnnouncementRecipients } from '#contract/administration/announcements'
import type { ReturnsOf } from '#contract/operation'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { dateText, dateTimeText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { OrganisationField } from '../../ui/field/OrganisationField.tsx'
import { KeyFigures } from '../../ui/KeyFigures.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import type { ListColumn } from '../../ui/list/tableProps.ts'
import { useToast } from '../../ui/toast.tsx'
import type { Sent } from './AudienceFields.tsx'

type Receipt = ReturnsOf<typeof listAnnouncementReceipts>['items'][number]
type View = Receipt['state'] | 'UNSIGNED' | 'ALL'

const tones = { SIGNED: 'ok', PENDING: 'wait', UNSTAFFED: 'late' } as const

/** The totals and the list of signatures. It opens on the organisations that have not signed, or on all after a withdrawal. */
export function Receipts({ sent: { id, title, totals, isDelivering, withdrawalReason } }: { sent: Sent }): ReactElement {
  const t = useT()
  const toast = useToast()
  const params = { announcementId: id }
  const [view, setView] = useState<View>(withdrawalReason === null && totals.signed < totals.total ? 'UNSIGNED' : 'ALL')
  const [under, setUnder] = useState<string | null>(null)
  const query = { state: view === 'ALL' ? undefined : view, under: under ?? undefined, limit: 200 }
  const request = usePagedOperation(listAnnouncementReceipts, { params, query }, isDelivering ? { refetchInterval: 3000 } : {})
  const remind = useAction(remindAnnouncementRecipients)
  const columns: ListColumn<Receipt>[] = [
    { key: 'name', title: t('announcements.receipts.organisation'), namesRow: true, cell: (row) => placeName(row.name) },
    { key: 'parent', title: t('announcements.receipts.parent'), cell: (row) => placeName(row.parentName) },
    {
      key: 'state',
      title: t('announcements.state'),
      cell: ({ state }) => t(receiptStates.words[state]),
      tone: ({ state }) => tones[state],
    },
    { key: 'by', title: t('announcements.receipts.signedBy'), cell: (row) => row.signedBy ?? '—' },
    {
      key: 'at',
      title: t('announcements.receipts.signedAt'),
      cell: ({ signedAt }) => dateTimeText(signedAt),
    },
    {
      key: 'reminded',
      title: t('announcements.receipts.remindedOn'),
      cell: ({ remindedOn }) => dateText(remindedOn),
    },
  ]
  const list = { label: t('announcements.receipts.title'), request, columns, idOf: (row: Receipt) => row.organisationId }
  const report = ({ reminded }: { reminded: number }): void =>
    toast(reminded > 0 ? t('announcements.receipts.reminded', { reminded }) : t('announcements.receipts.alreadyReminded'))
  return (
    <section className="card">
      <h2>{t('announcements.receipts.of', { title })}</h2>
      <KeyFigures
        figures={[
          { title: t('announcements.receipts.total'), value: totals.total },
          { title: t(receiptStates.words.SIGNED), value: totals.signed },
          { title: t(receiptStates.words.PENDING), value: totals.pending },
          { title: t(receiptStates.words.UNSTAFFED), value: totals.unstaffed },
        ]}
      />
      <div className="toolbar">
        <Segmented<View>
          aria-label={t('announcements.state')}
          value={view}
          onChange={setView}
          options={[
            { value: 'UNSIGNED', label: t('announcements.receipts.unsigned') },
            { value: 'UNSTAFFED', label: t(receiptStates.words.UNSTAFFED) },
            { value: 'SIGNED', label: t(receiptStates.words.SIGNED) },
            { value: 'ALL', label: t('announcements.receipts.all') },
          ]}
        />
        <OrganisationField aria-label={t('announcements.receipts.search')} value={under} onOrganisation={setUnder} />
        <span className="toolbar-end">
          <ExportListButton {...list} />
          <Button
            type="primary"
            loading={remind.busy}
            disabled={totals.pending === 0 || isDelivering || withdrawalReason !== null}
            onClick={() => void remind.run({ params }).then(report, () => {})}
          >
            {t('announcements.receipts.remind')}
          </Button>
        </span>
      </div>
      <FormError problem={remind.problem} />
      <div className="announcement-rows">
        <QueryTable {...list} empty={t('announcements.receipts.empty')} />
      </div>
    </section>
  )
}
