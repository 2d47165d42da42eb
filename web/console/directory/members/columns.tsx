import type { z } from 'zod'
import { contacts, genders, type MemberRow, memberships, mobilities, stages } from '#contract/directory/members'
import { formatMonthOnly } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { dateText } from '../../ui/dates.ts'
import type { Tone } from '../../ui/list/StatusBadge.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'

export type MemberListRow = z.output<typeof MemberRow>

export const stageTones: Record<MemberListRow['stage'], Tone> = {
  APPLICANT: 'calm',
  ACTIVIST: 'calm',
  DEVELOPMENT_TARGET: 'calm',
  PROBATIONARY: 'wait',
  FULL: 'ok',
  FORMER: 'calm',
}

/** Returns the columns of the member list. The branch column appears only if the organisation has children. */
export function useMemberColumns({ children }: { children: number }): ListColumn<MemberListRow>[] {
  const t = useT()
  const language = useLanguage()
  const { me } = useSession()
  const columns: (ListColumn<MemberListRow> | false)[] = [
    {
      key: 'name',
      title: t('console.member.name'),
      exportAs: { [t('console.member.name')]: (row) => row.name, [t('lists.partyPosts')]: (row) => row.seats.join('、') },
      isBold: true,
      cell: (row) => row.name,
      tags: (row) => row.seats,
    },
    {
      key: 'stage',
      title: t('console.member.stage'),
      cell: (row) => t(stages.words[row.stage]),
      tone: (row) => stageTones[row.stage],
    },
    { key: 'counts', title: t('console.member.counts'), cell: (row) => t(row.counts ? 'console.yes' : 'console.no') },
    { key: 'gender', title: t('console.member.gender'), cell: (row) => t(genders.words[row.gender]), hideWhenNarrow: true },
    {
      key: 'mobility',
      title: t('console.member.mobility'),
      cell: (row) => (row.stage === 'FORMER' ? '—' : t(mobilities.words[row.mobility])),
      tone: (row) => (row.stage === 'FORMER' || row.mobility === 'RESIDENT' ? undefined : 'accent'),
    },
    {
      key: 'contact',
      title: t('console.member.contact'),
      cell: (row) => (row.stage === 'FORMER' ? '—' : t(contacts.words[row.contact])),
      tone: (row) => (row.stage === 'FORMER' || row.contact === 'IN_CONTACT' ? undefined : 'late'),
      hideWhenNarrow: true,
    },
    {
      key: 'membership',
      title: t('console.member.membership'),
      cell: (row) => t(memberships.words[row.membership]),
      tone: (row) => (row.membership === 'NORMAL' ? undefined : 'wait'),
      hideWhenNarrow: true,
    },
    {
      key: 'joinedOn',
      title: t('console.member.joinedOn'),
      cell: (row) => formatMonthOnly(row, 'joinedOn', language) ?? dateText(row.joinedOn),
    },
    me.zone !== 'intranet' && {
      key: 'phone',
      title: t('console.member.phone'),
      cell: (row) => row.phoneMasked || '—',
      hideWhenNarrow: true,
    },
    children > 0 && {
      key: 'branch',
      title: t('console.member.branch'),
      cell: (row) => placeName(row.organisationName),
      hideWhenNarrow: true,
    },
  ]
  return columns.filter((column) => column !== false)
}
