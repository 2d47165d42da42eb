import { Input } from 'antd'
import type { ComponentProps } from 'react'

interface LongTextProps extends Omit<ComponentProps<typeof Input.TextArea>, 'onChange' | 'autoSize' | 'rows'> {
  value: string
  onText: (text: string) => void
  /** Initial number of lines. The field grows with its text. */
  lines?: number
}

/** Renders a multi-line input. It grows through CSS alone and injects no styles. */
export function LongText({ onText, lines = 2, ...rest }: LongTextProps) {
  return <Input.TextArea className="long-text" rows={lines} onChange={(event) => onText(event.target.value)} {...rest} />
}
