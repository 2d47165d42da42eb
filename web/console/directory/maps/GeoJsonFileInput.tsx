import { useState } from 'react'
import { mostFileBytes } from '#contract/directory/maps'
import { useT } from '../../../shared/i18n.ts'

/**
 * Lets the user choose a GeoJSON file and reads it. The remaining props link it to a label.
 * @param onText returns an error message if the text is invalid
 */
export function GeoJsonFileInput({ onText, ...rest }: { onText: (text: string) => string | void }) {
  const t = useT()
  const [read, setRead] = useState<{ name: string; error: string | void }>()
  async function open(input: HTMLInputElement) {
    const file = input.files?.[0]
    if (file === undefined) return
    const isLarge = file.size > mostFileBytes
    const wrong = onText(isLarge ? '' : await file.text().catch(() => ''))
    setRead({ name: file.name, error: isLarge ? t('console.map.large', { most: mostFileBytes / 1e6 }) : wrong })
    // Reset the input, so that the user can choose the same file again after fixing it.
    input.value = ''
  }
  return (
    <>
      <span className="chip file-choice">
        {read?.name ?? t('console.map.file')}
        <input
          {...rest}
          type="file"
          accept=".geojson,.json"
          aria-label={t('console.map.file')}
          onChange={({ target }) => void open(target)}
        />
      </span>
      {typeof read?.error === 'string' && (
        <p className="wrong" role="alert">
          {read.error}
        </p>
      )}
    </>
  )
}
