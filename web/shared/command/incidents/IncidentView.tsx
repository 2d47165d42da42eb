/** An incident's page, for the console and the phone. */
import { type ReactElement, useRef, useState } from 'react'
import { Link } from 'wouter'
import {
  type CommandStep,
  type CommandStepKind,
  commandStepKinds,
  getIncidentReport,
  type IncidentDetail,
  listIncidents,
  putCommandStep,
  type UnitAssignment,
} from '#contract/command/incidents'
import { getActionTarget } from '#contract/command/instructions'
import { listResponsePlans } from '#contract/command/responsePlans'
import { callForFile } from '../../client.ts'
import { newId } from '../../device.ts'
import { useFileDownload } from '../../download.ts'
import { ProblemMessage } from '../../form/ProblemMessage.tsx'
import { useT } from '../../i18n.ts'
import { useAction, useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { UnitActions } from '../actions/UnitActions.tsx'
import { AssignmentActions } from './AssignmentActions.tsx'
import { Assignments } from './Assignments.tsx'
import { DispatchForm } from './DispatchForm.tsx'
import { describeTasks, type IncidentUi, stepForm, toRequestBody } from './forms.ts'
import { IncidentSummary, LatestUpdate, liveUpdates, Stages } from './IncidentSummary.tsx'
import { Timeline } from './Timeline.tsx'
import { useEscapeGuard } from './useEscapeGuard.ts'

interface IncidentViewProps {
  incident: IncidentDetail
  ui: IncidentUi
}

const assignmentSteps: readonly CommandStepKind[] = ['SET_LEAD', 'ESCALATE', 'RELEASE']

/** The step that most likely comes next, which gets the filled button. */
function mainStepOf({ state, steps, assignments }: IncidentDetail): CommandStepKind | undefined {
  const isAtWork = assignments.some(({ dueAt }) => dueAt !== null)
  const byState = { RECEIVED: 'ASSESS', ASSESSED: 'DISPATCH', RESPONDING: isAtWork ? undefined : 'CLOSE', CLOSED: 'REVIEW' } as const
  return steps.find((step) => step === byState[state as keyof typeof byState])
}

export function IncidentView({ incident, ui }: IncidentViewProps): ReactElement {
  const t = useT()
  const [step, setStep] = useState<CommandStepKind>()
  const root = useRef<HTMLDivElement>(null)
  useEscapeGuard(root)
  const { id, assignments, similar, mergedInto, closedAt } = incident
  const target = { kind: 'INCIDENT', id } as const
  const details = useOperation(getActionTarget, { params: target }, liveUpdates).data
  const report = useFileDownload(() => callForFile(getIncidentReport, { params: { incidentId: id } }))
  const renderActions = (assignment: UnitAssignment) => <AssignmentActions incident={incident} assignment={assignment} ui={ui} />
  const close = () => setStep(undefined)
  return (
    <div className="incident" ref={root}>
      {mergedInto !== null && <Link href={`/incidents/${mergedInto}`}>{t('incidents.mergedInto')}</Link>}
      <LatestUpdate incident={incident} />
      <Assignments title={t('incidents.ownTask')} assignments={assignments.filter(({ isOwn }) => isOwn)} renderActions={renderActions} />
      <IncidentSummary incident={incident} />
      <Stages incident={incident} />
      {similar.length > 0 && incident.steps.includes('MERGE') && (
        <section className="inset">
          <h3>{t('incidents.similar')}</h3>
          {similar.map((each) => (
            <Link key={each.id} href={`/incidents/${each.id}`}>
              {each.areaName} {each.title}
            </Link>
          ))}
        </section>
      )}
      <div className="acts" role="group" aria-label={t('incidents.actions')}>
        {incident.steps
          .filter((kind) => !assignmentSteps.includes(kind))
          .map((kind) => (
            <button
              key={kind}
              type="button"
              className={kind === mainStepOf(incident) && step === undefined ? 'button small' : 'button outline small'}
              aria-expanded={kind === step}
              onClick={() => setStep(kind === step ? undefined : kind)}
            >
              {t(commandStepKinds.words[kind])}
            </button>
          ))}
        <button type="button" className="button outline small" disabled={report.taking !== undefined} onClick={() => report.take(id)}>
          {t('incidents.exportReport')}
        </button>
      </div>
      <ProblemMessage problem={report.problem} />
      {step === 'DISPATCH' && <DispatchForm target={target} subject={incident} assignmentCount={assignments.length} onClose={close} />}
      {step !== undefined && step !== 'DISPATCH' && <StepForm key={step} kind={step} incident={incident} ui={ui} onClose={close} />}
      <Assignments title={t('incidents.units')} assignments={assignments.filter(({ isOwn }) => !isOwn)} renderActions={renderActions} />
      {details && <UnitActions target={target} details={closedAt === null ? details : { ...details, units: [] }} />}
      <Timeline incident={incident} />
    </div>
  )
}

function StepForm({
  kind,
  incident,
  ui: { Form },
  onClose,
}: IncidentViewProps & { kind: CommandStepKind; onClose: () => void }): ReactElement {
  const t = useT()
  const action = useAction(putCommandStep)
  const [entryId] = useState(newId)
  const planList = useOperation(listResponsePlans, {}, { enabled: kind === 'ACTIVATE_PLAN' })
  const openList = useOperation(listIncidents, { query: { limit: 200 } }, { enabled: kind === 'MERGE' })
  const needed = kind === 'ACTIVATE_PLAN' ? planList : kind === 'MERGE' ? openList : undefined
  if (needed !== undefined && needed.data === undefined) return needed.error ? <Failed problem={needed.error} /> : <Loading />
  const plans = planList.data?.items ?? []
  const others = (openList.data?.items ?? []).filter(({ id, isDrill }) => id !== incident.id && isDrill === incident.isDrill)
  return (
    <Form
      {...stepForm(kind, incident, { plans, others })}
      name={`${incident.id}.${kind}`}
      title={t(commandStepKinds.words[kind])}
      action={action}
      onSend={(values) =>
        action.run({ params: { incidentId: incident.id, entryId }, body: { kind, ...toRequestBody(values) } as CommandStep })
      }
      onClose={onClose}
      renderMore={({ planId }) =>
        plans
          .filter(({ id }) => id === planId)
          .map((plan) => (
            <p key={plan.id} className="inset prose">
              {[plan.condition, ...describeTasks(plan)].join('\n').trim()}
            </p>
          ))
      }
    />
  )
}
