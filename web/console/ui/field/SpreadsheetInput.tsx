import { type ReactNode, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'

interface SpreadsheetInputProps {
  /** Highlights the button as the user's next action. */
  isNext: boolean
  disabled: boolean
  onFile: (file: File) => void
  children?: ReactNode
}

/** Lets the user choose a spreadsheet, and shows its file name. */
export function SpreadsheetInput({ isNext, disabled, onFile, children }: SpreadsheetInputProps) {
  const t = useT()
  const [name, setName] = useState('')
  function choose(input: HTMLInputElement) {
    const file = input.files?.[0]
    if (file === undefined) return
    // Reset the input, so that the user can choose the same file again after fixing it.
    input.value = ''
    setName(file.name)
    onFile(file)
  }
  return (
    <div className="buttons">
      <label className="chip file-choice" data-on={isNext ? '' : undefined}>
        {t('console.registers.file')}
        <input type="file" accept=".xlsx,.xls,.csv" disabled={disabled} onChange={({ target }) => choose(target)} />
      </label>
      {children}
      <span className="quiet">{name}</span>
    </div>
  )
}
