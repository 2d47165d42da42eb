import { gatheringStates, segmentKinds } from '#contract/party-life/meetings'
import { formatDate, formatDateTime } from '../../../../shared/dates.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import { type GatheringListRow, stateTones } from './rows.ts'

/** @param showsOrganisation adds the organisation column, for a list that covers several organisations */
export function useGatheringColumns(showsOrganisation: boolean): ListColumn<GatheringListRow>[] {
  const t = useT()
  const language = useLanguage()
  const columns: (ListColumn<GatheringListRow> | false)[] = [
    {
      key: 'at',
      title: t('console.gathering.at'),
      cell: (row) => (row.imported === true ? formatDate : formatDateTime)(row.plannedStart, language),
    },
    { key: 'title', title: t('console.gathering.title'), isBold: true, cell: (row) => row.title },
    {
      key: 'kinds',
      title: t('console.gathering.kinds'),
      cell: (row) => row.segments.map(({ kind }) => t(segmentKinds.words[kind])).join(' · '),
    },
    showsOrganisation && {
      key: 'organisation',
      title: t('console.gathering.organisation'),
      cell: (row) => placeName(row.organisationName),
      hideWhenNarrow: true,
    },
    { key: 'place', title: t('console.gathering.place'), cell: (row) => row.place || '—', hideWhenNarrow: true },
    {
      key: 'state',
      title: t('console.gathering.state'),
      cell: (row) => t(gatheringStates.words[row.state]),
      tone: (row) => stateTones[row.state],
      tags: (row) => [row.imported === true && t('shared.imported'), row.lateEntry && t('console.gathering.late')],
    },
    {
      key: 'attendanceCount',
      title: t('console.gathering.attendanceCount'),
      cell: (row) => (row.expected === 0 ? '—' : `${row.present} / ${row.expected}`),
      exportAs: { [t('lists.present')]: (row) => row.present, [t('lists.expected')]: (row) => row.expected },
      number: true,
    },
  ]
  return columns.filter((column) => column !== false)
}
