/** The last step of a catalogue amendment: its effective date and authorising document. The amendment then waits for a second approver. */
import { useState } from 'react'
import { putAmendment } from '#contract/public-services/catalogue'
import type { ItemRow } from '#procedures/services'
import { addDays } from '#rules'
import { call, Problem } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { useToday } from '../../../ui/field/today.ts'

interface CatalogueAmendmentFormProps {
  agencyId: string
  /** The rows of the item that gets a new version. */
  rows: ItemRow[]
  act: string
  onLeave: () => void
}

export function CatalogueAmendmentForm({ agencyId, rows, act, onLeave }: CatalogueAmendmentFormProps) {
  const t = useT()
  // The id is fixed, so a retry creates no duplicate request.
  const [amendmentId] = useState(() => newId())
  const draft = useDraft('amendment', { from: addDays(useToday(), 1), source: '' })
  const sending = useAsyncAction(async (values: typeof draft.value) => {
    await call(putAmendment, { params: { agencyId, amendmentId }, body: { ...values, rows } }).catch((error: unknown) => {
      if (!(error instanceof Problem) || error.code !== 'AGREEMENT_NEEDED') throw error
      // Use a short message, because the server's message repeats every change that the page already shows.
      throw new Problem(error.code, error.status, t('catalogue.waits', { n: 1, day: values.from }))
    })
  })
  return (
    <Form
      label={act}
      draft={draft}
      fields={{
        from: { type: 'day', needed: true, label: t('catalogue.from'), hint: t('catalogue.fromHint') },
        source: { type: 'text', label: t('catalogue.source'), longest: 120, example: t('catalogue.sourceExample'), wide: true },
      }}
      ready={draft.value.source.trim() !== ''}
      action={sending}
      onSend={sending.run}
      submitLabel={act}
      follows={[t('catalogue.two'), t('catalogue.running')]}
      onLeave={onLeave}
    />
  )
}
