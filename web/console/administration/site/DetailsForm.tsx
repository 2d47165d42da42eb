import type { ReactElement } from 'react'
import { type getSiteSettings, putSiteDetails } from '#contract/administration/site'
import type { ReturnsOf } from '#contract/operation'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'

interface DetailsFormProps {
  params: { organisationId: string }
  details: ReturnsOf<typeof getSiteSettings>['details']
  onSaved: () => void
}

/** Edits the operator, contact and filing numbers. */
export function DetailsForm({ params, details, onSaved }: DetailsFormProps): ReactElement {
  const t = useT()
  const draft = useDraft('site.details', details)
  const saving = useAction(putSiteDetails)
  return (
    <Form
      label={t('site.details')}
      draft={draft}
      fields={{
        operator: { type: 'text', longest: 80, label: t('site.operator') },
        contact: { type: 'text', longest: 80, label: t('site.contact'), hint: t('site.contactHint') },
        icpNumber: { type: 'text', longest: 40, label: t('site.icpNumber') },
        policeNumber: { type: 'text', longest: 40, label: t('site.policeNumber') },
        appNumber: { type: 'text', longest: 60, label: t('site.appNumber') },
      }}
      action={saving}
      onSend={(body) => saving.run({ params, body })}
      onDone={onSaved}
      submitLabel={t('site.save')}
    />
  )
}
