/** Map (地图) of an agency's area, down to the villages, where users draw grids. The head of a government also uploads base maps here. */
import { Button } from 'antd'
import { useState } from 'react'
import { getAgency, listAnswering } from '#contract/directory/agencies'
import { baseKinds } from '#contract/directory/maps'
import { listRegisters } from '#contract/directory/registers'
import { useT } from '../../../shared/i18n.ts'
import { AreaSteps } from '../../../shared/directory/maps/AreaGrid.tsx'
import { MapView } from '../../../shared/directory/maps/MapView.tsx'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import type { Agency } from '../agencies/AgencyRecord.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { EntryForm } from '../registers/EntryRecord.tsx'
import { BaseMapForm } from './BaseMapForm.tsx'
import './map.css'

export function MapPage() {
  const { post } = useSession()
  const request = useOperation(getAgency, { params: { agencyId: post?.organisationId ?? '' } }, { enabled: post !== null })
  return <QueryBoundary request={request}>{(agency) => <AgencyMap agency={agency} />}</QueryBoundary>
}

function AgencyMap({ agency }: { agency: Agency }) {
  const t = useT()
  const top = { code: agency.areaCode, name: agency.areaName }
  const [area, setArea] = useState(top)
  const [record, setRecord] = useState<Parameters<typeof SplitView>[0]['record']>(null)
  const close = () => setRecord(null)
  const canUploadBaseMap = usePermission()('change:agency') && agency.kind === 'GOVERNMENT'
  const station = useOperation(listAnswering, { query: { area: area.code } }).data?.items.find(({ kind }) => kind === 'STATION')
  const grids = useOperation(listRegisters, {}).data?.items.find(({ code }) => code === 'grids')
  function addGrid() {
    if (station === undefined || grids === undefined) return
    const key = newIdFor(`grid.${station.id}`)
    const body = <EntryForm organisationId={station.id} register={grids} entryId={key} onDone={close} />
    setRecord({ key, title: `${t('console.map.addGrid')} · ${station.areaName}`, wide: true, body })
  }
  const openBase = (kind: (typeof baseKinds)[number]) =>
    setRecord({ key: kind, title: t(baseKinds.words[kind]), body: <BaseMapForm agency={agency} kind={kind} onDone={close} /> })
  const list = (
    <div className="stack map-page">
      {agency.kind !== 'DEPARTMENT' && (
        <div className="buttons">
          <Button type="primary" disabled={station === undefined} onClick={addGrid}>
            {t('console.map.addGrid')}
          </Button>
          {canUploadBaseMap &&
            baseKinds.map((kind) => (
              <Button key={kind} onClick={() => openBase(kind)}>
                {t(baseKinds.words[kind])}
              </Button>
            ))}
          <span className="quiet">{t('console.map.note')}</span>
        </div>
      )}
      <AreaSteps top={top} onStep={setArea} />
      <MapView label={area.name} area={area.code} />
    </div>
  )
  return <SplitView list={list} record={record} onClose={close} />
}
