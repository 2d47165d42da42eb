import type { ReactElement, ReactNode } from 'react'
import { assignmentStates, escalationSteps, type UnitAssignment } from '#contract/command/incidents'
import { placeName } from '../../directory/areas/placeName.ts'
import { useT } from '../../i18n.ts'
import { Countdown } from './IncidentSummary.tsx'

export const assignmentTones = {
  SENT: 'late',
  ACKNOWLEDGED: 'wait',
  ON_SITE: 'wait',
  DONE: 'ok',
  DECLINED: 'bad',
  CANCELLED: 'quiet',
} as const

interface AssignmentsProps {
  title: string
  assignments: readonly UnitAssignment[]
  renderActions?: (assignment: UnitAssignment) => ReactNode
}

/** The dispatched units, each with its task, state and deadline. */
export function Assignments({ title, assignments, renderActions }: AssignmentsProps): ReactElement | null {
  const t = useT()
  if (assignments.length === 0) return null
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul className="incident-cards">
        {assignments.map((assignment) => {
          const { id, unitName, isLead, isOwn, state, escalation, dueAt, task } = assignment
          return (
            <li key={id} data-own={isOwn ? '' : undefined}>
              <div className="incident-flags">
                <b>{placeName(unitName)}</b>
                {isLead && <span className="tag">{t('incidents.lead')}</span>}
                <span className={`flag ${assignmentTones[state]}`}>{t(assignmentStates.words[state])}</span>
                {state === 'SENT' && escalation !== 'OFFICER' && (
                  <span className="bad">{t('incidents.escalated', { role: t(escalationSteps.words[escalation]) })}</span>
                )}
                <Countdown dueAt={dueAt} />
              </div>
              <p className="prose">{task}</p>
              {renderActions?.(assignment)}
            </li>
          )
        })}
      </ul>
    </section>
  )
}
