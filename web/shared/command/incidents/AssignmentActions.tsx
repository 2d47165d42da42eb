/** The buttons of one assignment: the unit's field updates, and the command centre's steps. */
import { type ReactElement, useState } from 'react'
import {
  commandStepKinds,
  type FieldUpdateKind,
  fieldUpdateKinds,
  type IncidentDetail,
  incidentLimits,
  putCommandStep,
  putFieldUpdate,
  type UnitAssignment,
} from '#contract/command/incidents'
import { Problem } from '../../client.ts'
import { newId } from '../../device.ts'
import { ProblemMessage } from '../../form/ProblemMessage.tsx'
import { useT } from '../../i18n.ts'
import { useAction } from '../../query.ts'
import { type IncidentUi, toRequestBody, updateForm } from './forms.ts'
import { requestId } from '../../requestId.ts'

interface AssignmentActionsProps {
  incident: IncidentDetail
  assignment: UnitAssignment
  ui: IncidentUi
}

export function AssignmentActions({ incident, assignment, ui }: AssignmentActionsProps): ReactElement | null {
  const t = useT()
  const [update, step] = [useAction(putFieldUpdate), useAction(putCommandStep)]
  const [form, setForm] = useState<FieldUpdateKind>()
  const [isOnBehalf, setOnBehalf] = useState(false)
  const { id: assignmentId, updates, isOwn, isLead, state, escalation, dueAt } = assignment
  const isPossible = { ESCALATE: state === 'SENT' && escalation !== 'COMMANDER', SET_LEAD: !isLead, RELEASE: true }
  const steps = (['ESCALATE', 'SET_LEAD', 'RELEASE'] as const).filter(
    (kind) => dueAt !== null && isPossible[kind] && incident.steps.includes(kind),
  )
  function startUpdate(kind: FieldUpdateKind) {
    const body = { kind, deviceAt: new Date().toISOString() }
    if (kind === 'ACKNOWLEDGE' || kind === 'ARRIVE')
      update.run({ params: { assignmentId, entryId: requestId(kind, assignmentId) }, body }).catch(() => {})
    else setForm(kind)
  }
  if (form !== undefined) return <UpdateForm kind={form} assignmentId={assignmentId} ui={ui} onClose={() => setForm(undefined)} />
  if (updates.length === 0 && steps.length === 0) return null
  return (
    <>
      <div className="acts">
        {(isOwn || isOnBehalf) &&
          updates.map((kind, n) => (
            <button
              key={kind}
              type="button"
              className={n === 0 && isOwn ? 'button' : 'button outline small'}
              disabled={update.busy}
              onClick={() => startUpdate(kind)}
            >
              {t(fieldUpdateKinds.words[kind])}
            </button>
          ))}
        {!isOwn && !isOnBehalf && updates.length > 0 && (
          <button type="button" className="button outline small" onClick={() => setOnBehalf(true)}>
            {t('incidents.onBehalf')}
          </button>
        )}
        {steps.map((kind) => (
          <button
            key={kind}
            type="button"
            className="button outline small"
            disabled={step.busy}
            onClick={() =>
              void step
                .run({ params: { incidentId: incident.id, entryId: requestId(kind, assignmentId) }, body: { kind, assignmentId } })
                .catch(() => {})
            }
          >
            {t(commandStepKinds.words[kind])}
          </button>
        ))}
      </div>
      <ProblemMessage problem={update.problem ?? step.problem} />
    </>
  )
}

function UpdateForm({
  kind,
  assignmentId,
  ui: { Form, savePhoto },
  onClose,
}: {
  kind: FieldUpdateKind
  assignmentId: string
  ui: IncidentUi
  onClose: () => void
}) {
  const t = useT()
  const action = useAction(putFieldUpdate)
  const [entryId] = useState(newId)
  const [fileIds, setFileIds] = useState<string[]>([])
  const [isSaving, setSaving] = useState(false)
  const [message, setMessage] = useState('')
  async function addPhotos(files: File[]) {
    const room = incidentLimits.photos - fileIds.length
    setMessage(files.length > room ? t('incidents.tooManyPhotos', { count: incidentLimits.photos }) : '')
    setSaving(true)
    for (const file of files.slice(0, room)) {
      try {
        const fileId = await savePhoto(file)
        setFileIds((before) => [...before, fileId])
      } catch (error) {
        setMessage(error instanceof Problem ? error.message : t('incidents.photoFailed'))
      }
    }
    setSaving(false)
  }
  const photos = (
    <div className="acts">
      <label className="button outline small file-choice">
        {t('incidents.addPhoto')}
        <input
          type="file"
          accept="image/*"
          multiple
          disabled={isSaving}
          onChange={({ target }) => {
            void addPhotos([...(target.files ?? [])])
            target.value = ''
          }}
        />
      </label>
      {fileIds.length > 0 && (
        <span className="acts" role="status">
          {t('incidents.photosAdded', { count: fileIds.length })}
          <button type="button" className="button outline small" onClick={() => setFileIds([])}>
            {t('incidents.removePhotos')}
          </button>
        </span>
      )}
      {message !== '' && (
        <p className="bad" role="alert">
          {message}
        </p>
      )}
    </div>
  )
  return (
    <Form
      {...updateForm(kind)}
      name={`${assignmentId}.${kind}`}
      title={t(fieldUpdateKinds.words[kind])}
      action={action}
      isReady={({ text }) => !isSaving && (String(text).trim() !== '' || (kind === 'UPDATE' && fileIds.length > 0))}
      onSend={(values) =>
        action.run({
          params: { assignmentId, entryId },
          body: { kind, ...toRequestBody(values), fileIds, deviceAt: new Date().toISOString() },
        })
      }
      onClose={onClose}
      renderMore={() => kind !== 'DECLINE' && photos}
    />
  )
}
