/** 值班台: open incidents with their countdowns, the map, and who is on duty. */
import { Button, Card, Empty } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { ActionTarget } from '#contract/command/alarms'
import { getCommandDesk, listIncidents, startDrill } from '#contract/command/incidents'
import type { ReturnsOf } from '#contract/operation'
import { ActionPanel } from '../../../shared/command/actions/ActionPanel.tsx'
import { describeSituation, IncidentFlags, liveUpdates } from '../../../shared/command/incidents/IncidentSummary.tsx'
import { AreaMap } from '../../../shared/command/layers/AreaMap.tsx'
import { newId } from '../../../shared/device.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { EmergencyMode } from '../roster/EmergencyMode.tsx'
import { DeskFigures } from './DeskFigures.tsx'
import './desk.css'

type Desk = ReturnsOf<typeof getCommandDesk>

const shownIncidents = 8

export function CommandDesk(): ReactElement {
  return <QueryBoundary request={useOperation(getCommandDesk, {}, liveUpdates)}>{(desk) => <DeskContent desk={desk} />}</QueryBoundary>
}

function DeskButtons(): ReactElement {
  const t = useT()
  const [, navigate] = useLocation()
  const drill = useAction(startDrill)
  const [drillId, setDrillId] = useState<string>()
  return (
    <>
      <div className="buttons">
        <Button type="primary" onClick={() => navigate(`/incidents?new=${newIdFor('incident')}`)}>
          {t('incidents.report')}
        </Button>
        <Button onClick={() => navigate('/video-desk')}>{t('incidents.desk.video')}</Button>
        <Button onClick={() => setDrillId(newId())}>{t('incidents.desk.startDrill')}</Button>
      </div>
      {drillId !== undefined && (
        <ConfirmPanel
          label={t('incidents.desk.startDrill')}
          submitLabel={t('incidents.desk.confirmDrill')}
          cancelLabel={t('incidents.cancel')}
          busy={drill.busy}
          onConfirm={() =>
            void drill.run({ params: { incidentId: drillId } }).then(
              ({ id }) => navigate(`/incidents/${id}`),
              () => {},
            )
          }
          onCancel={() => setDrillId(undefined)}
        >
          <p>{t('incidents.desk.drillEffect')}</p>
          <FormError problem={drill.problem} />
        </ConfirmPanel>
      )}
    </>
  )
}

function DeskContent({ desk: { area, alarms, figures, areas } }: { desk: Desk }): ReactElement {
  const t = useT()
  const [target, setTarget] = useState<ActionTarget>()
  const open = useOperation(listIncidents, { query: { limit: shownIncidents } }, liveUpdates).data?.items
  function openOffice(code: string) {
    const id = areas.find((each) => each.code === code)?.office?.id
    if (id !== undefined) setTarget({ kind: 'UNIT', id })
  }
  return (
    <div className="page command-desk">
      <EmergencyMode />
      <DeskButtons />
      <DeskFigures figures={figures} area={area} />
      <div className="command-desk-columns">
        <Card
          size="small"
          title={<h2>{t('incidents.desk.open')}</h2>}
          extra={<Link href="/incidents">{t('incidents.desk.allIncidents')}</Link>}
        >
          {open?.length === 0 && <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={t('incidents.empty')} />}
          <ul className="command-desk-list">
            {open?.map((incident) => (
              <li key={incident.id}>
                <Link href={`/incidents/${incident.id}`}>{incident.title}</Link>
                <span className="incident-situation">{describeSituation(incident)}</span>
                <span className="quiet">{placeName(incident.areaName)}</span>
                <IncidentFlags incident={incident} />
              </li>
            ))}
          </ul>
        </Card>
        <Card size="small" title={<h2>{t('incidents.desk.map')}</h2>}>
          <div className="command-desk-map">
            <AreaMap
              label={t('incidents.desk.map')}
              areaCode={area.code}
              regions={areas.flatMap(({ code, name, open: value }) => (code === area.code ? [] : { code, name, value }))}
              markers={alarms.map((alarm) => ({ ...alarm, name: `${placeName(alarm.areaName)} ${t(alarm.title)}` }))}
              onRegion={openOffice}
              onMarker={({ id }) => setTarget({ kind: 'INCIDENT', id })}
            />
          </div>
        </Card>
        <Card size="small" title={<h2>{t('incidents.desk.onDuty')}</h2>}>
          <ul className="command-desk-list">
            {areas.map(({ code, name, office }) => (
              <li key={code} className="apart">
                <Button type="link" size="small" disabled={office === null} onClick={() => openOffice(code)}>
                  {placeName(name)}
                </Button>
                {office?.onDuty ? <span>{office.onDuty}</span> : <span className="quiet">{t('incidents.desk.noShift')}</span>}
              </li>
            ))}
          </ul>
        </Card>
      </div>
      {target && <ActionPanel target={target} onClose={() => setTarget(undefined)} />}
    </div>
  )
}
