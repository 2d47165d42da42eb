import { SearchOutlined } from '@ant-design/icons'
import { Input } from 'antd'
import { useEffect, useState } from 'react'
import { useComposedInput } from '../../../shared/portal/search/useComposedInput.ts'

const debounceMilliseconds = 200

interface SearchFieldProps {
  label: string
  value: string
  onSearch: (text: string) => void
  maxLength?: number
}

/** Searches when the user pauses typing, or immediately on Enter. It waits for an input method to finish. */
export function SearchField({ label, value, onSearch, maxLength = 40 }: SearchFieldProps) {
  const [typed, setTyped] = useState(value)
  const [isTyping, setTyping] = useState(false)
  const text = useComposedInput(typed, setTyped)
  const [lastValue, setLastValue] = useState(value)
  // A link to the current page can change the search text from outside.
  if (value !== lastValue) {
    setLastValue(value)
    if (!isTyping) setTyped(value)
  }
  useEffect(() => {
    if (typed === value) return undefined
    const timer = setTimeout(() => onSearch(typed), debounceMilliseconds)
    return () => clearTimeout(timer)
    // Depend only on the typed text, because the URL can change for other reasons.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [typed])
  return (
    <Input
      className="search-field"
      type="search"
      aria-label={label}
      placeholder={label}
      prefix={<SearchOutlined aria-hidden />}
      {...text}
      allowClear
      maxLength={maxLength}
      onFocus={() => setTyping(true)}
      onBlur={() => setTyping(false)}
      onPressEnter={() => onSearch(typed)}
    />
  )
}
