import type { ReactElement } from 'react'

interface FileButtonProps {
  label: string
  /** File types, as in the `accept` attribute. */
  accept: string
  isPrimary?: boolean
  disabled: boolean
  onFile: (file: File) => void
}

export function FileButton({ label, accept, isPrimary = false, disabled, onFile }: FileButtonProps): ReactElement {
  function choose(input: HTMLInputElement): void {
    const file = input.files?.[0]
    // Reset the input, so that the user can choose the same file again.
    input.value = ''
    if (file !== undefined) onFile(file)
  }
  return (
    <label className="chip file-choice" data-on={isPrimary ? '' : undefined}>
      {label}
      <input type="file" accept={accept} disabled={disabled} onChange={({ target }) => choose(target)} />
    </label>
  )
}
