import { type ReactNode, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'

interface SheetChoiceProps {
  /** Choosing is what is to be done next. */
  isNext: boolean
  disabled: boolean
  onFile: (file: File) => void
  children?: ReactNode
}

/** Chooses a workbook, and says which. */
export function SheetChoice({ isNext, disabled, onFile, children }: SheetChoiceProps) {
  const t = useT()
  const [name, setName] = useState('')
  function choose(input: HTMLInputElement) {
    const file = input.files?.[0]
    if (file === undefined) return
    // The same file may be chosen again once it is put right.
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
