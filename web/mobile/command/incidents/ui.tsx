/** The phone's forms and photos for the shared incident page. */
import type { ReactElement } from 'react'
import type { ActionFormProps, IncidentUi } from '../../../shared/command/incidents/forms.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { keepOrUploadFile } from '../../../shared/offline/keepFile.ts'
import { processPhoto } from '../../public-services/reports/photo.ts'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

function ActionSheet({ name, title, fields, initial, action, isReady, onSend, onClose, renderMore }: ActionFormProps): ReactElement {
  const t = useT()
  const answers = useDraft(`incident.${name}`, initial)
  return (
    <FormSheet
      title={title}
      submitLabel={t('incidents.submit')}
      fields={fields}
      answers={answers}
      busy={action.busy}
      problem={action.problem}
      ready={isReady?.(answers.value) ?? true}
      onSend={() => onSend(answers.value)}
      onClose={onClose}
    >
      {renderMore?.(answers.value)}
    </FormSheet>
  )
}

/** Keeps the photo on the phone. The outbox uploads it just before its update. */
async function savePhoto(file: File): Promise<string> {
  const fileId = newId()
  const { blob } = await processPhoto(file)
  await keepOrUploadFile(fileId, blob, `${fileId}.jpg`)
  return fileId
}

export const ui: IncidentUi = { Form: ActionSheet, savePhoto }
