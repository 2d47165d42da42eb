/** The last step of every amendment: from which day, by which document. Then it waits for a second person. */
import { type ReactNode, useState } from 'react'
import { mostItemRows, mostItems, putAmendment } from '#contract/public-services/catalogue'
import { type ItemRow, itemsInParts } from '#procedures/services'
import { addDays } from '#rules'
import { call, Problem } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../ui/field/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { useToday } from '../../../ui/field/today.ts'

interface AmendingProps {
  agencyId: string
  /** The rows of each item that is to have a new version. */
  items: readonly ItemRow[][]
  act: string
  onLeave?: () => void
  children?: ReactNode
}

export function Amending({ agencyId, items, act, onLeave, children }: AmendingProps) {
  const t = useT()
  const [parts] = useState(() => itemsInParts(items, mostItems, mostItemRows).map((rows) => ({ amendmentId: newId(), rows })))
  const draft = useDraft('amendment', { from: addDays(useToday(), 1), source: '' })
  /** Each part is agreed to by itself; sent again, none waits twice. */
  const sending = useAsyncAction(async (laid: typeof draft.value) => {
    for (const [n, { amendmentId, rows }] of parts.entries()) {
      await call(putAmendment, { params: { agencyId, amendmentId }, body: { ...laid, rows } }).catch((error: unknown) => {
        if (!(error instanceof Problem) || error.code !== 'AGREEMENT_NEEDED') throw error
        // The platform's sentence repeats every change, and these stand on the page already.
        if (n === parts.length - 1) throw new Problem(error.code, error.status, t('catalogue.waits', { n: items.length, day: laid.from }))
      })
    }
  })
  return (
    <Form
      label={act}
      draft={draft}
      asks={{
        from: { type: 'day', needed: true, label: t('catalogue.from'), hint: t('catalogue.fromHint') },
        source: { type: 'text', label: t('catalogue.source'), longest: 120, example: t('catalogue.sourceExample'), wide: true },
      }}
      ready={draft.value.source.trim() !== ''}
      action={sending}
      onSend={sending.run}
      act={act}
      follows={[t('catalogue.two'), t('catalogue.running')]}
      {...(onLeave && { onLeave })}
    >
      {children}
    </Form>
  )
}
