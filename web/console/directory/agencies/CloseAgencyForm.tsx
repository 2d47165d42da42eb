import { Button, Input } from 'antd'
import { useState } from 'react'
import { closeAgency, previewClosing } from '#contract/directory/agencies'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'

interface AgencyRef {
  id: string
  name: string
}

/**
 * Closes an agency. Asks for the successor and the authorising document, and explains the effects.
 * @param others possible successors
 */
export function CloseAgencyForm({ agency: { id, name }, others }: { agency: AgencyRef; others: readonly AgencyRef[] }) {
  const t = useT()
  const closing = useAction(closeAgency)
  const [isConfirming, setConfirming] = useState(false)
  const preview = useOperation(previewClosing, { params: { agencyId: id } }, { enabled: isConfirming })
  const [successorId, setSuccessorId] = useState('')
  const [source, setSource] = useState('')
  const [isTried, setTried] = useState(false)
  if (closing.problem?.code === 'AGREEMENT_NEEDED') return <FormError problem={closing.problem} />
  if (!isConfirming)
    return (
      <div className="buttons">
        <Button onClick={() => setConfirming(true)}>{t('console.agencies.close')}</Button>
      </div>
    )

  function close() {
    setTried(true)
    if (successorId !== '' && source.trim() !== '') closing.run({ params: { agencyId: id }, body: { successorId, source } }).catch(() => {})
  }
  return (
    <ConfirmPanel
      label={t('console.agencies.close')}
      submitLabel={t('console.agencies.askClose')}
      cancelLabel={t('console.agencies.keep')}
      busy={closing.busy}
      onConfirm={close}
      onCancel={() => setConfirming(false)}
    >
      <p>
        <b>{t('console.agencies.closing', { name })}</b>
      </p>
      <p>{t('console.agencies.follows')}</p>
      <ul className="effects points">
        {preview.data?.effects.map((effect) => (
          <li key={effect.zh}>{t(effect)}</li>
        ))}
      </ul>
      <Field label={t('console.agencies.successor')} error={isTried && successorId === '' ? t('console.agencies.noSuccessor') : undefined}>
        <NativeSelect
          value={successorId}
          none={t('console.agencies.choose')}
          options={others.map((one) => one.id)}
          nameOf={(chosen) => others.find((one) => one.id === chosen)?.name ?? ''}
          onChoose={(chosen) => setSuccessorId(chosen ?? '')}
        />
      </Field>
      <Field label={t('console.agencies.source')} error={isTried && source.trim() === '' ? t('console.agencies.noSource') : undefined}>
        <Input value={source} maxLength={120} onChange={(event) => setSource(event.target.value)} />
      </Field>
      <FormError problem={closing.problem} />
    </ConfirmPanel>
  )
}
