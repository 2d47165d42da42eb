/** Inputs for data from the other zone: files and typed codes. */
import { Button } from 'antd'
import { useRef } from 'react'
import type { Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useMemoryDraft } from '../../../shared/form/draft.ts'

export function ChooseFilesButton({
  label,
  busy,
  onChosen,
}: {
  label: string
  busy: boolean
  onChosen: (files: File[]) => Promise<unknown>
}) {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <Button loading={busy} onClick={() => input.current?.click()}>
        {label}
      </Button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        aria-label={label}
        onChange={({ target }) => {
          void onChosen([...(target.files ?? [])]).catch(() => {})
          target.value = ''
        }}
      />
    </>
  )
}

interface CodeFormProps {
  label: string
  /** The code's name in the request body. */
  sentAs: string
  action: { busy: boolean; problem: Problem | null }
  onTyped: (text: string) => Promise<unknown>
}

export function CodeForm({ label, sentAs, action, onTyped }: CodeFormProps) {
  const t = useT()
  const draft = useMemoryDraft({ text: '' })
  return (
    <Form
      layout="inline"
      className="exact"
      draft={draft}
      fields={{ text: { type: 'text', label, example: label, longest: 60, wide: true, sentAs } }}
      ready={draft.value.text !== ''}
      action={action}
      submitLabel={t('exchange.confirm')}
      onSend={({ text }) => onTyped(text)}
    />
  )
}
