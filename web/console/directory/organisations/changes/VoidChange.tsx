/** Voids a change document that was entered by mistake (撤销录入), after a preview. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { previewVoidChange, voidChange } from '#contract/directory/organisationVoiding'
import { CorrectionPreview, isPossible } from '../../../../shared/form/CorrectionPreview.tsx'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { useToast } from '../../../ui/toast.tsx'

type Params = Record<'organisationId' | 'changeId', string>

export function VoidChange(params: Params): ReactElement {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  if (isOpen) return <VoidForm params={params} onClose={() => setOpen(false)} />
  return (
    <div>
      <Button onClick={() => setOpen(true)}>{t('console.change.void')}</Button>
    </div>
  )
}

function VoidForm({ params, onClose }: { params: Params; onClose: () => void }): ReactElement {
  const t = useT()
  const toast = useToast()
  const voiding = useAction(voidChange)
  const preview = useOperation(previewVoidChange, { params }, { enabled: !voiding.busy, staleTime: 0 })
  const draft = useDraft(`voidChange.${params.changeId}`, { reason: '' })
  return (
    <section className="stack" aria-label={t('console.change.voidTitle')}>
      <h3>{t('console.change.voidTitle')}</h3>
      <CorrectionPreview preview={preview} />
      <Form
        draft={draft}
        fields={{ reason: { type: 'text', label: t('console.change.voidReason'), longest: 150, wide: true } }}
        ready={draft.value.reason.trim() !== '' && isPossible(preview)}
        action={voiding}
        onSend={(body) => voiding.run({ params, body })}
        onDone={() => {
          toast(t('console.change.voidDone'))
          onClose()
        }}
        submitLabel={t('console.change.voidSubmit')}
        onLeave={onClose}
      />
    </section>
  )
}
