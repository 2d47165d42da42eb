import { type ComponentProps, useState } from 'react'

type ComposedInputProps = Pick<ComponentProps<'input'>, 'value' | 'onChange' | 'onCompositionStart' | 'onCompositionEnd'>

/** Props for a text input that reports only finished text: the letters that an input method is still composing stay in the field. */
export function useComposedInput(value: string, onChange: (text: string) => void): ComposedInputProps {
  const [draft, setDraft] = useState<string>()
  return {
    value: draft ?? value,
    onChange: ({ target }) => (draft === undefined ? onChange(target.value) : setDraft(target.value)),
    onCompositionStart: () => setDraft(value),
    onCompositionEnd: ({ currentTarget }) => {
      setDraft(undefined)
      onChange(currentTarget.value)
    },
  }
}
