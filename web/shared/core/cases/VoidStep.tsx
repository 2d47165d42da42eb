/** Lets an office void its latest step in a case: a preview of what changes, or why it cannot, and the reason. */
import { type ComponentType, type ReactElement, useState } from 'react'
import { previewVoidStep, voidStep } from '#contract/core/caseCorrections'
import type { Answers } from '#procedures'
import { addTranslations, useT } from '../../i18n.ts'
import { useAction, useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import type { FormProps } from './formProps.ts'
import en from './i18n/voidStep.en.json'
import zh from './i18n/voidStep.zh.json'

addTranslations({ voidStep: zh }, { voidStep: en })

declare global {
  interface TranslationKeys extends KeysOf<{ voidStep: typeof zh }> {}
}

export interface VoidStepProps {
  organisationId: string
  caseId: string
  /** The case's `ownEntryId`. */
  entryId: string | undefined
  /** The phone's or the console's form. */
  Form: ComponentType<FormProps>
}

export function VoidStep({ entryId, ...props }: VoidStepProps): ReactElement | null {
  const t = useT()
  // Kept in state, so that a step that a colleague takes meanwhile is not voided in its place.
  const [chosenId, setChosenId] = useState<string>()
  if (chosenId !== undefined) return <VoidStepForm {...props} entryId={chosenId} onClose={() => setChosenId(undefined)} />
  if (entryId === undefined) return null
  return (
    <p>
      <button type="button" className="text" onClick={() => setChosenId(entryId)}>
        {t('voidStep.open')}
      </button>
    </p>
  )
}

function VoidStepForm({ Form: ReasonForm, onClose, ...params }: VoidStepProps & { entryId: string; onClose: () => void }) {
  const t = useT()
  const voiding = useAction(voidStep)
  const preview = useOperation(previewVoidStep, { params }, { staleTime: 0, enabled: !voiding.busy })
  if (preview.data === undefined)
    return preview.error ? <Failed problem={preview.error} retry={() => void preview.refetch()} /> : <Loading />
  const { effects, obstacle } = preview.data
  const label = t('voidStep.reason')
  async function send({ reason }: Answers, clear: () => void) {
    await voiding.run({ params, body: { reason: String(reason) } })
    clear()
    onClose()
  }
  return (
    <section className="inset" aria-label={t('voidStep.title')}>
      <h3>{t('voidStep.title')}</h3>
      {obstacle === null ? (
        <>
          <ul className="points">
            {effects.map((effect) => (
              <li key={effect.zh}>{t(effect)}</li>
            ))}
          </ul>
          <ReasonForm
            form={{ reason: { words: { zh: label, en: label }, type: 'text' } }}
            name={`${params.entryId}.void`}
            act={t('voidStep.submit')}
            before={{}}
            busy={voiding.busy}
            problem={voiding.problem}
            // The form shows the error.
            onSend={(answers, clear) => void send(answers, clear).catch(() => {})}
            onClose={onClose}
          />
        </>
      ) : (
        <>
          <p role="alert">{t(obstacle)}</p>
          <button type="button" className="text" onClick={onClose}>
            {t('voidStep.close')}
          </button>
        </>
      )}
    </section>
  )
}
