/** 通知公告: the received and sent lists. An open announcement or form takes the whole page. */
import type { ReactElement } from 'react'
import { announcementStates, listReceivedAnnouncements, listSentAnnouncements } from '#contract/administration/announcements'
import { statusOf } from '../../../shared/administration/announcements/received.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import { dateText, dateTimeText } from '../../ui/dates.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { useList } from '../../ui/list/useList.ts'
import { useUrlState } from '../../ui/urls.ts'
import { AnnouncementForm } from './AnnouncementForm.tsx'
import { ReceivedDetail } from './ReceivedDetail.tsx'
import { SentDetail, stateTones } from './SentDetail.tsx'
import './announcements.css'

const statusTones = { pending: 'wait', overdue: 'late', signed: 'ok', withdrawn: 'calm', readOnly: 'calm' } as const

/** What both lists share. An organisation department mostly sends, and the other posts mostly receive. */
function useListParts() {
  const t = useT()
  const { post } = useSession()
  const box = {
    type: 'one of',
    label: t('announcements.box'),
    options: ['received', 'sent'],
    nameOf: (value: string) => t(value === 'sent' ? 'announcements.sent' : 'announcements.received'),
    usual: post?.role === 'ORG_DEPARTMENT' ? 'sent' : 'received',
    spread: true,
  } as const
  return {
    filters: { box, q: { type: 'text', label: t('announcements.search') } } as const,
    props: {
      empty: t('announcements.empty'),
      adds: { words: t('announcements.create'), newId: () => newIdFor(`announcement.${post?.id}`) },
      panes: { open: () => undefined, new: () => undefined },
    },
  }
}

export function AnnouncementsPage(): ReactElement {
  const address = useUrlState()
  const { box } = useFilters(useListParts().filters).chosen
  const [open, newId] = [address.get('open'), address.get('new')]
  const close = (): void => address.set({ open: undefined, new: undefined })
  const openSent = (id: string): void => address.set({ box: 'sent', open: id, new: undefined })
  if (open === undefined && newId === undefined) return box === 'sent' ? <SentList /> : <ReceivedList />
  const [id = '', organisationId] = open?.split('_') ?? []
  return (
    <div className="page" key={newId ?? open}>
      <div className="announcement-page">
        {newId !== undefined ? (
          <AnnouncementForm id={newId} onDone={() => openSent(newId)} onLeave={close} />
        ) : organisationId === undefined ? (
          <SentDetail id={id} onClose={close} />
        ) : (
          <ReceivedDetail params={{ announcementId: id, organisationId }} onClose={close} onOpenForward={openSent} />
        )}
      </div>
    </div>
  )
}

function ReceivedList(): ReactElement {
  const t = useT()
  const parts = useListParts()
  const filters = useFilters({ ...parts.filters, unsigned: { type: 'yes', is: 'true', label: t('announcements.onlyUnsigned') } })
  const request = useList(listReceivedAnnouncements, { query: { q: filters.chosen.q, unsigned: filters.chosen.unsigned } })
  return (
    <ListPage
      {...parts.props}
      label={t('announcements.received')}
      request={request}
      filters={filters}
      idOf={(row) => `${row.id}_${row.organisationId}`}
      columns={[
        { key: 'title', title: t('announcements.title'), namesRow: true, cell: (row) => row.title },
        { key: 'issuerName', title: t('announcements.issuer'), cell: (row) => row.issuerName },
        { key: 'recipient', title: t('announcements.recipient'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
        { key: 'sendAt', title: t('announcements.sendAt'), cell: (row) => dateTimeText(row.receivedAt) },
        { key: 'dueOn', title: t('announcements.dueOn'), cell: ({ dueOn }) => dateText(dueOn) },
        {
          key: 'state',
          title: t('announcements.state'),
          cell: (row) => (
            <>
              <StatusBadge tone={statusTones[statusOf(row)]}>{t(`announcements.status.${statusOf(row)}`)}</StatusBadge>{' '}
              {row.corrections.length > 0 && <StatusBadge tone="accent">{t('announcements.corrected')}</StatusBadge>}
            </>
          ),
          value: (row) =>
            `${t(`announcements.status.${statusOf(row)}`)}${row.corrections.length > 0 ? ` ${t('announcements.corrected')}` : ''}`,
        },
      ]}
    />
  )
}

function SentList(): ReactElement {
  const t = useT()
  const parts = useListParts()
  const filters = useFilters({
    ...parts.filters,
    state: { type: 'one of', label: t('announcements.state'), none: t('announcements.allStates'), options: announcementStates },
  })
  const request = useList(listSentAnnouncements, { query: { q: filters.chosen.q, state: filters.chosen.state, limit: 20 } })
  return (
    <ListPage
      {...parts.props}
      label={t('announcements.sent')}
      request={request}
      filters={filters}
      idOf={(row) => row.id}
      columns={[
        {
          key: 'title',
          title: t('announcements.title'),
          namesRow: true,
          cell: ({ title, isForward }) => (isForward ? t('announcements.forwardTitle', { title }) : title),
        },
        {
          key: 'state',
          title: t('announcements.state'),
          cell: ({ state }) => t(announcementStates.words[state]),
          tone: ({ state }) => stateTones[state],
        },
        {
          key: 'sendAt',
          title: t('announcements.sendAt'),
          cell: ({ sendAt }) => dateTimeText(sendAt),
        },
        { key: 'dueOn', title: t('announcements.dueOn'), cell: ({ dueOn }) => dateText(dueOn) },
        {
          key: 'receipts',
          title: t('announcements.receipts.title'),
          cell: ({ totals, state }) => {
            if (state !== 'SENT') return '—'
            if (totals === null) return t('announcements.receipts.seeDetails')
            return totals.total === 0 ? t('announcements.status.readOnly') : t('announcements.receipts.progress', totals)
          },
          exportAs: {
            [t('lists.signed')]: ({ state, totals }) => (state === 'SENT' ? totals?.signed : null),
            [t('lists.toSign')]: ({ state, totals }) => (state === 'SENT' ? totals?.total : null),
          },
        },
      ]}
    />
  )
}
