import type { ReactElement } from 'react'
import type { Problem } from '../../shared/client.ts'
import type { Draft } from '../../shared/form/draft.ts'
import { useT } from '../../shared/i18n.ts'
import { BottomSheet } from './BottomSheet.tsx'
import { Form, type FormContent } from './form/Form.tsx'

interface FormSheetProps<Value> extends FormContent<Value> {
  title: string
  submitLabel: string
  /** Styles the button for an action that cannot be undone. */
  danger?: boolean
  ready?: boolean
  busy: boolean
  problem: Problem | null
  onSend: () => Promise<unknown>
  onClose: () => void
}

const isDraft = (answers: object | undefined): answers is Pick<Draft<unknown>, 'clear'> => answers !== undefined && 'clear' in answers

/** Bottom sheet with a short form. Once the server has accepted the submission or it is queued offline, it clears its draft and closes. */
export function FormSheet<Value extends object>(props: FormSheetProps<Value>): ReactElement {
  const { title, danger = false, busy, problem, onSend, onClose, ...form } = props
  const t = useT()
  async function send(): Promise<void> {
    await onSend()
    if (isDraft(form.answers)) form.answers.clear()
    onClose()
  }
  return (
    <BottomSheet title={title} onClose={onClose}>
      {/* A pending approval is not an error. */}
      {problem?.code === 'AGREEMENT_NEEDED' ? (
        <>
          <p className="lead" role="status">
            {problem.message}
          </p>
          <button type="button" className="button wide" onClick={onClose}>
            {t('mobile.close')}
          </button>
        </>
      ) : (
        <Form {...form} action={{ busy, problem }} submitClass={danger ? 'wide danger-fill' : 'wide'} onSend={send} />
      )}
    </BottomSheet>
  )
}
