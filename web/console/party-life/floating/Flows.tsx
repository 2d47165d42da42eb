/** Member flows (流向) by county of origin and destination, as a map and a table. Counts below five are hidden. */
import { PrinterOutlined } from '@ant-design/icons'
import { Button, Segmented } from 'antd'
import { useMemo } from 'react'
import { Link } from 'wouter'
import { listFlows } from '#contract/party-life/floating'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import { isInProvince, type Region, useRegion } from '../../../shared/installation.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty, Loading } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { pathTo, useUrlState } from '../../ui/urls.ts'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { FlowMap } from './FlowMap.tsx'
import { drawFlows, type Flow, type FlowTableRow, toFlowTableRows, pairKey } from './flowMap.ts'
import { defaultSideOf, type Side, sides } from './sections.ts'
import { useAreaLabel } from './labels.ts'

export function Flows({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const address = useUrlState()
  const region = useRegion()
  const defaultSide = defaultSideOf(organisation)
  const side = sides.find((each) => each === address.get('side')) ?? defaultSide
  const request = useOperation(listFlows, { params: { organisationId: organisation.id }, query: { side } })
  return (
    <div className="page stack">
      <div className="toolbar">
        <Segmented
          aria-label={t('console.floating.side')}
          value={side}
          options={sides.map((each) => ({ value: each, label: t(`console.floating.sides.${each}`) }))}
          onChange={(each) => address.set({ side: each === defaultSide ? undefined : each, flow: undefined })}
        />
        <p className="quiet">{t('console.floating.flows.note')}</p>
        <span className="toolbar-end">
          <Button icon={<PrinterOutlined aria-hidden />} aria-label={t('console.print')} onClick={printView} />
        </span>
      </div>
      <QueryBoundary request={request}>
        {({ items, total, asOf }) =>
          items.length === 0 ? (
            <Empty text={t(`console.floating.flows.empty.${side}`)} />
          ) : region === undefined ? (
            <Loading />
          ) : (
            <FlowView region={region} organisation={organisation} side={side} flows={items} total={total} asOf={asOf} />
          )
        }
      </QueryBoundary>
    </div>
  )
}

interface FlowViewProps {
  region: Region
  organisation: Organisation
  side: Side
  flows: readonly Flow[]
  total: number | null
  asOf: string
}

function FlowView({ region, organisation, side, flows, total, asOf }: FlowViewProps) {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const area = useAreaLabel()
  const columns = useFlowColumns()
  const rows = useMemo(() => toFlowTableRows(flows, region), [flows, region])
  const { tiles, arcs, height, spotOn } = useMemo(() => drawFlows(flows, region), [flows, region])
  const chosen = rows.find(({ key }) => key === address.get('flow'))
  const marked = chosen && pairKey(spotOn(chosen.key), spotOn(chosen.toCode))
  const label = t('console.floating.flows.picture', { side: t(`console.floating.sides.${side}`), name: organisation.shortName })
  return (
    <div className="columns uneven">
      <figure className="card">
        <FlowMap tiles={tiles} arcs={arcs} height={height} label={label} marked={marked} />
        <figcaption>
          <p>
            {total === null ? t('console.floating.flows.totalHidden') : t(`console.floating.flows.total.${side}`, { count: total })}{' '}
            <span className="quiet">{t('console.floating.flows.asOf', { time: formatDateTime(asOf, language) })}</span>
          </p>
          <ul className="flow-legend">
            <li>
              <svg viewBox="0 0 40 12" aria-hidden="true">
                <path className="flow-arc" d="M2 6H38" strokeWidth="6" />
              </svg>
              {t('console.floating.flows.legendWide')}
            </li>
            <li>
              <svg viewBox="0 0 40 12" aria-hidden="true">
                <path className="flow-arc" data-few="" d="M2 6H38" strokeWidth="1.5" />
              </svg>
              {t('console.floating.flows.hidden')}
            </li>
          </ul>
        </figcaption>
      </figure>
      <section aria-labelledby="flow-table">
        <h3 id="flow-table">{t('console.floating.flows.table')}</h3>
        <DataTable
          label={t('console.floating.flows.table')}
          columns={columns}
          rows={rows}
          idOf={({ key }) => key}
          openId={chosen?.key}
          onOpen={({ key }) => address.set({ flow: key === address.get('flow') ? undefined : key })}
        />
        <p role="status">
          {chosen === undefined ? (
            <span className="quiet">{t('console.floating.flows.help')}</span>
          ) : (
            <Link href={`${pathTo(organisation.id, 'floating')}?side=${side}&fromCode=${chosen.fromCode}&area=${chosen.toCode}`}>
              {t('console.floating.flows.names', { place: area(chosen.toCode, chosen.toName) })}
            </Link>
          )}
        </p>
        {side === 'IN' && <Link href={`${pathTo(organisation.id, 'floating')}/outside`}>{t('console.floating.flows.outsideGuests')}</Link>}
      </section>
    </div>
  )
}

function useFlowColumns(): Column<FlowTableRow>[] {
  const t = useT()
  const area = useAreaLabel()
  return [
    { key: 'from', title: t('console.floating.flows.from'), cell: (flow) => <b>{flow.fromName}</b> },
    {
      key: 'to',
      title: t('console.floating.flows.to'),
      cell: (flow) => area(flow.toCode, isInProvince(flow.toCode) ? flow.toName : ''),
    },
    {
      key: 'members',
      title: t('console.floating.flows.members'),
      cell: ({ amount: { shown, hidden } }) =>
        shown === 0 ? (
          <span className="quiet">{t('console.floating.flows.hidden')}</span>
        ) : hidden ? (
          t('console.floating.flows.andHidden', { number: shown })
        ) : (
          shown
        ),
      number: true,
    },
  ]
}
