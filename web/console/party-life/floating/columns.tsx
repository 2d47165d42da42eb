/** Columns of the outbound and inbound lists. Important columns come first and stay visible on narrow screens. */
import { passStates } from '#contract/party-life/floating'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { statusCell } from '../../ui/list/renderCell.tsx'
import type { Side } from './sections.ts'
import { passTones, type RegistrationListRow, stateTones, useAreaLabel, useFloatingLabels } from './labels.ts'

export function useRegistrationColumns(side: Side, showsHomeBranch: boolean): ListColumn<RegistrationListRow>[] {
  const t = useT()
  const labels = useFloatingLabels()
  const area = useAreaLabel()
  const placeOf = ({ destinationName, destination: { areaCode, unit } }: RegistrationListRow) =>
    [area(areaCode, destinationName), unit].filter(Boolean).join(' · ')
  const home: ListColumn<RegistrationListRow> = {
    key: 'home',
    title: t('console.floating.homeBranch'),
    cell: (row) => placeName(row.homeName),
  }
  const columns: (ListColumn<RegistrationListRow> | false)[] = [
    { key: 'name', title: t('console.floating.name'), isBold: true, cell: (row) => row.name },
    {
      key: 'state',
      title: t('console.floating.state'),
      cell: (row) => labels.state(row.state),
      tone: (row) => stateTones[row.state],
      tags: (row) => [row.imported === true && t('shared.imported')],
    },
    {
      key: 'clock',
      title: t('console.floating.nearest'),
      cell: ({ clock }) => (clock === null ? '—' : `${labels.clock(clock.ruleId)} · ${labels.when(clock).text}`),
      tone: ({ clock }) => (clock === null ? undefined : labels.when(clock).tone),
    },
    side === 'IN' && home,
    side === 'OUT' && { key: 'place', title: t('console.floating.destination'), cell: placeOf },
    side === 'OUT' && {
      key: 'host',
      title: t('console.floating.host'),
      cell: (row) => placeName(row.branchName || row.hostName || '—'),
      hideWhenNarrow: true,
    },
    side === 'IN' && {
      key: 'branch',
      title: t('console.floating.inBranch'),
      cell: (row) => placeName(row.branchName) || t('console.floating.toAssign'),
      tone: (row) => (row.branchName ? undefined : 'wait'),
      hideWhenNarrow: true,
    },
    {
      key: 'pass',
      title: t('console.floating.pass.title'),
      ...statusCell(({ passState }) => (passState === null ? [undefined, '—'] : [passTones[passState], t(passStates.words[passState])])),
      hideWhenNarrow: true,
    },
    side === 'OUT' && showsHomeBranch && { ...home, hideWhenNarrow: true },
    side === 'IN' && { key: 'place', title: t('console.floating.workPlace'), cell: placeOf, hideWhenNarrow: true },
  ]
  return columns.filter((column) => column !== false)
}
