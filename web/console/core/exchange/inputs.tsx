/** Inputs for data from the other zone: files and typed codes. */
import { Button, Input } from 'antd'
import { useRef, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'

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

export function CodeForm({ label, onTyped }: { label: string; onTyped: (text: string) => Promise<unknown> }) {
  const t = useT()
  const [text, setText] = useState('')
  return (
    <form
      className="exchange-row"
      onSubmit={(event) => {
        event.preventDefault()
        void onTyped(text).then(
          () => setText(''),
          () => {},
        )
      }}
    >
      <Input aria-label={label} placeholder={label} value={text} autoComplete="off" onChange={({ target }) => setText(target.value)} />
      <Button htmlType="submit" disabled={text === ''}>
        {t('exchange.confirm')}
      </Button>
    </form>
  )
}
