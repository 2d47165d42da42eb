/** Columns of the outbound and inbound lists. Important columns come first and stay visible on narrow screens. */
import { passStates } from '#contract/party-life/floating'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { Column } from '../../ui/list/DataTable.tsx'
import type { Side } from './sections.ts'
import { type Clock, passTones, type RegistrationListRow, stateTones, useAreaLabel, useFloatingLabels } from './labels.ts'

export function useRegistrationColumns(side: Side, showsHomeBranch: boolean): Column<RegistrationListRow>[] {
  const t = useT()
  const labels = useFloatingLabels()
  const area = useAreaLabel()
  const placeOf = ({ destinationName, destination: { areaCode, unit } }: RegistrationListRow) =>
    [area(areaCode, destinationName), unit].filter(Boolean).join(' · ')
  const home: Column<RegistrationListRow> = { key: 'home', title: t('console.floating.homeBranch'), cell: (row) => placeName(row.homeName) }
  const columns: (Column<RegistrationListRow> | false)[] = [
    { key: 'name', title: t('console.floating.name'), cell: (row) => <b>{row.name}</b> },
    {
      key: 'state',
      title: t('console.floating.state'),
      cell: (row) => (
        <>
          <StatusBadge tone={stateTones[row.state]}>{labels.state(row.state)}</StatusBadge>
          {row.imported === true && <span className="tag">{t('shared.imported')}</span>}
        </>
      ),
    },
    {
      key: 'clock',
      title: t('console.floating.nearest'),
      cell: (row) => (row.clock === null ? '—' : <NearestDeadline clock={row.clock} />),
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
      cell: (row) => placeName(row.branchName) || <StatusBadge tone="wait">{t('console.floating.toAssign')}</StatusBadge>,
      hideWhenNarrow: true,
    },
    {
      key: 'pass',
      title: t('console.floating.pass.title'),
      cell: (row) =>
        row.passState === null ? '—' : <StatusBadge tone={passTones[row.passState]}>{t(passStates.words[row.passState])}</StatusBadge>,
      hideWhenNarrow: true,
    },
    side === 'OUT' && showsHomeBranch && { ...home, hideWhenNarrow: true },
    side === 'IN' && { key: 'place', title: t('console.floating.workPlace'), cell: placeOf, hideWhenNarrow: true },
  ]
  return columns.filter((column) => column !== false)
}

/** Shows the nearest deadline, with text as well as colour. */
function NearestDeadline({ clock }: { clock: Clock }) {
  const labels = useFloatingLabels()
  const { text, tone } = labels.when(clock)
  return (
    <StatusBadge tone={tone}>
      {labels.clock(clock.ruleId)} · {text}
    </StatusBadge>
  )
}
