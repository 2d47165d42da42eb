/** The terminals with their states. */
import { CheckCircleOutlined, DisconnectOutlined, SyncOutlined, ToolOutlined } from '@ant-design/icons'
import type { ReactElement } from 'react'
import { countTerminals, listTerminals, terminalFaults, terminalStates } from '#contract/media/terminals'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { type translate, useT } from '../../../shared/i18n.ts'
import { platformOrigin } from '../../../shared/origin.ts'
import { useOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { KeyFigures } from '../../ui/KeyFigures.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { renderCell } from '../../ui/list/renderCell.tsx'
import { pathTo } from '../../ui/urls.ts'
import { PairForm, type Terminal, TerminalActions } from './TerminalForms.tsx'

const looks = {
  ONLINE: { tone: 'ok', icon: CheckCircleOutlined },
  OUTDATED: { tone: 'wait', icon: SyncOutlined },
  OFFLINE: { tone: 'calm', icon: DisconnectOutlined },
  FAILING: { tone: 'bad', icon: ToolOutlined },
} as const
const refresh = { refetchInterval: 60_000 }

const columnsOf = (t: typeof translate): (ListColumn<Terminal> & { title: string })[] => [
  { key: 'organisationName', title: t('terminals.organisation'), cell: (row) => placeName(row.organisationName), namesRow: true },
  { key: 'name', title: t('terminals.name'), cell: (row) => row.name },
  {
    key: 'state',
    title: t('terminals.state'),
    cell: ({ state }) => t(terminalStates.words[state]),
    tone: ({ state }) => looks[state].tone,
  },
  { key: 'seenAt', title: t('terminals.seenAt'), cell: (row) => dateTimeText(row.seenAt) },
  ...[
    {
      key: 'lineup',
      title: t('terminals.lineup'),
      cell: (row: Terminal) => t(row.isCurrent ? 'terminals.current' : 'terminals.notCurrent'),
    },
    {
      key: 'usedBytes',
      title: t('terminals.used'),
      cell: (row: Terminal) => formatBytes(row.usedBytes),
      value: (row: Terminal) => row.usedBytes / 1e6,
      exportUnit: 'MB',
      number: true,
    },
    { key: 'fault', title: t('terminals.fault'), cell: ({ fault }: Terminal) => (fault === null ? '' : t(terminalFaults.words[fault])) },
  ].map((column) => ({ ...column, hideWhenNarrow: true })),
]

export function TerminalList({ organisation }: { organisation: { id: string; shortName: string } }): ReactElement {
  const t = useT()
  const params = { organisationId: organisation.id }
  const filters = useFilters({
    q: { type: 'text', label: t('terminals.search') },
    state: { type: 'one of', label: t('terminals.state'), options: terminalStates, none: t('terminals.allStates') },
  })
  const request = useList(listTerminals, { params, query: filters.chosen }, refresh)
  const counts = useOperation(countTerminals, { params }, refresh).data
  const label = t('terminals.title')
  const figures = terminalStates.toReversed().map((state) => ({
    title: t(terminalStates.words[state]),
    icon: looks[state].icon,
    value: counts?.[state] ?? null,
    unit: t('terminals.unit'),
    note: t(`terminals.meanings.${state}`),
    href: `${pathTo(organisation.id, 'terminals')}?state=${state}`,
    colour: state === 'FAILING' ? ('late' as const) : ('service' as const),
  }))
  return (
    <ListPage
      label={label}
      above={
        <div style={{ paddingTop: 12 }}>
          <KeyFigures figures={figures} />
        </div>
      }
      filters={filters}
      request={request}
      empty={filters.narrowed ? t('terminals.noMatch') : t('terminals.empty', { address: `${platformOrigin()}/tv` })}
      columns={columnsOf(t)}
      idOf={({ id }) => id}
      adds={{ words: t('terminals.pair.title') }}
      panes={{
        terminal(id) {
          const terminal = request.data?.items.find((each) => each.id === id)
          return terminal && { title: terminal.name, body: <TerminalDetail terminal={terminal} /> }
        },
        new: (_id, open) => ({ title: t('terminals.pair.title'), body: <PairForm organisation={organisation} onDone={() => open()} /> }),
      }}
    />
  )
}

function TerminalDetail({ terminal }: { terminal: Terminal }): ReactElement {
  const t = useT()
  const { freeBytes, pairedAt, repairedAt, repairNote } = terminal
  return (
    <div className="stack">
      <DescriptionList
        facts={[
          ...columnsOf(t).map((column) => [column.title, renderCell(column, terminal)] as const),
          [t('terminals.free'), freeBytes !== null && formatBytes(freeBytes)],
          [t('terminals.pairedAt'), dateTimeText(pairedAt)],
          repairedAt !== null && [t('terminals.repairedAt'), `${dateTimeText(repairedAt)} ${repairNote ?? ''}`],
        ]}
      />
      <TerminalActions terminal={terminal} />
    </div>
  )
}
