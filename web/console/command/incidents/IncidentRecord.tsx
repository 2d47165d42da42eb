/** The shared incident page with the console's forms. */
import type { ReactElement } from 'react'
import { getIncident } from '#contract/command/incidents'
import { putFile } from '#contract/portal/files'
import { call } from '../../../shared/client.ts'
import type { ActionFormProps, IncidentUi } from '../../../shared/command/incidents/forms.ts'
import { liveUpdates } from '../../../shared/command/incidents/IncidentSummary.tsx'
import { IncidentView } from '../../../shared/command/incidents/IncidentView.tsx'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { PlaceLink } from '../../ui/PlaceLink.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'

function ActionForm({ name, title, fields, initial, action, isReady, onSend, onClose, renderMore }: ActionFormProps): ReactElement {
  const t = useT()
  const draft = useDraft(`incident.${name}`, initial)
  return (
    <Form
      label={title}
      draft={draft}
      fields={fields}
      action={action}
      ready={isReady?.(draft.value) ?? true}
      submitLabel={t('incidents.submit')}
      onSend={onSend}
      onDone={onClose}
      onLeave={onClose}
    >
      {renderMore?.(draft.value)}
    </Form>
  )
}

const ui: IncidentUi = {
  Form: ActionForm,
  savePhoto: async (file) => (await call(putFile, { params: { fileId: newId() }, query: { name: file.name.slice(-100) }, body: file })).id,
}

export function IncidentRecord({ incidentId }: { incidentId: string }): ReactElement {
  const t = useT()
  const organisationId = useSession().post?.organisationId
  return (
    <QueryBoundary request={useOperation(getIncident, { params: { incidentId } }, liveUpdates)}>
      {(incident) => (
        <div className="incident">
          <h2>{incident.title}</h2>
          {incident.caseId !== null && (
            <PlaceLink href={`/cases/${incident.caseId}?of=${organisationId}&kind=event&area=governance`}>
              {t('incidents.openCase')}
            </PlaceLink>
          )}
          {incident.reportId !== null && <PlaceLink href={`/reports/${incident.reportId}`}>{t('incidents.openReport')}</PlaceLink>}
          <IncidentView incident={incident} ui={ui} />
        </div>
      )}
    </QueryBoundary>
  )
}
