/** The command board's panels of who is on duty and who is dispatched. */
import type { ReactElement } from 'react'
import type { BoardForces } from '#contract/command/boards'
import { assignmentStates, incidentCategories } from '#contract/command/incidents'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useT } from '../../shared/i18n.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import '../../shared/command/incidents/translations.ts'
import './forces.css'

export function ForcePanels({ forces: { onDuty, dispatched } }: { forces: BoardForces }): ReactElement {
  const t = useT()
  const leader = onDuty[0]?.leader
  return (
    <>
      <div className="board-panel">
        <header>
          <h2>{t('incidents.board.onDuty')}</h2>
          {leader && <small>{t('incidents.board.leader', { name: leader })}</small>}
        </header>
        <ScrollRegion className="force-list on-duty" label={t('incidents.board.onDuty')}>
          {onDuty.map(({ areaName, hasShift, officer }, n) => (
            <p key={n}>
              <span>{placeName(areaName, 'short')}</span>{' '}
              {hasShift ? <b>{officer ?? t('incidents.board.hasShift')}</b> : t('incidents.board.noShift')}
            </p>
          ))}
        </ScrollRegion>
      </div>
      <div className="board-panel">
        <header>
          <h2>{t('incidents.board.dispatched')}</h2>
        </header>
        <ScrollRegion className="force-list" label={t('incidents.board.dispatched')}>
          {dispatched.length === 0 && <p>{t('incidents.board.noneDispatched')}</p>}
          {dispatched.map(({ unitName, areaName, category, state }, n) => (
            <p key={n}>
              <span>{placeName(unitName, 'short')}</span>
              <span>
                {placeName(areaName, 'short')} {t(incidentCategories.words[category])}
              </span>
              <b>{t(assignmentStates.words[state])}</b>
            </p>
          ))}
        </ScrollRegion>
      </div>
    </>
  )
}
