import { useState } from 'react'
import { formatFieldInput, parseFieldInput } from './fieldInput.ts'

interface TextProps {
  value: string
  onChange: (event: { target: { value: string } }) => void
}

/**
 * Returns the props of an input whose text is parsed. The text stays as typed, so that "1." does not become "1", until the value changes
 * for another reason, such as a merge with a colleague's edit.
 * @param control the type of the form's control; only a number, money or an account is parsed
 */
export function useFieldText(control: string, value: unknown, onChange: (value: unknown) => void): TextProps {
  const type = control === 'number' || control === 'money' || control === 'account' ? control : 'text'
  const formatted = formatFieldInput(type, value)
  const [text, setText] = useState(formatted)
  const [previous, setPrevious] = useState(formatted)
  if (formatted !== previous) {
    setPrevious(formatted)
    if (formatted !== formatFieldInput(type, parseFieldInput(type, text))) setText(formatted)
  }
  return {
    value: text,
    onChange({ target }) {
      setText(target.value)
      onChange(parseFieldInput(type, target.value))
    },
  }
}
