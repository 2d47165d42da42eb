import { Button, Input } from 'antd'
import { useState } from 'react'
import { closeAgency } from '#contract/directory/agencies'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { Ask } from '../../ui/field/Ask.tsx'
import { Choice } from '../../ui/field/Choice.tsx'
import { Field, FormError } from '../../ui/field/Field.tsx'

interface Named {
  id: string
  name: string
}

/**
 * Closes an agency. Asks for the successor and the authorising document, and explains the effects.
 * @param others possible successors
 */
export function Closing({ agency: { id, name }, others }: { agency: Named; others: readonly Named[] }) {
  const t = useT()
  const closing = useAction(closeAgency)
  const [isAsking, setAsking] = useState(false)
  const [successorId, setSuccessorId] = useState('')
  const [source, setSource] = useState('')
  const [isTried, setTried] = useState(false)
  if (closing.problem?.code === 'AGREEMENT_NEEDED') return <FormError problem={closing.problem} />
  if (!isAsking)
    return (
      <div className="buttons">
        <Button onClick={() => setAsking(true)}>{t('console.agencies.close')}</Button>
      </div>
    )

  function close() {
    setTried(true)
    if (successorId !== '' && source.trim() !== '') closing.run({ params: { agencyId: id }, body: { successorId, source } }).catch(() => {})
  }
  return (
    <Ask
      label={t('console.agencies.close')}
      act={t('console.agencies.askClose')}
      keep={t('console.agencies.keep')}
      busy={closing.busy}
      onAct={close}
      onKeep={() => setAsking(false)}
    >
      <p>
        <b>{t('console.agencies.closing', { name })}</b>
      </p>
      <p>{t('console.agencies.follows')}</p>
      <Field label={t('console.agencies.successor')} wrong={isTried && successorId === '' ? t('console.agencies.noSuccessor') : undefined}>
        <Choice
          value={successorId}
          none={t('console.agencies.choose')}
          options={others.map((one) => one.id)}
          nameOf={(chosen) => others.find((one) => one.id === chosen)?.name ?? ''}
          onChoose={(chosen) => setSuccessorId(chosen ?? '')}
        />
      </Field>
      <Field label={t('console.agencies.source')} wrong={isTried && source.trim() === '' ? t('console.agencies.noSource') : undefined}>
        <Input value={source} maxLength={120} onChange={(event) => setSource(event.target.value)} />
      </Field>
      <FormError problem={closing.problem} />
    </Ask>
  )
}
