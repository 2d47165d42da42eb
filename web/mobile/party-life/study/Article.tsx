/** Shows an article with adjustable text size and a read-aloud button. */
import { useState } from 'react'
import { saveLocal, loadLocal } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { Choice } from '../../ui/Choice.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import type { Part } from './store.ts'
import './translations.ts'

const sizes = ['M', 'L', 'XL'] as const
type Size = (typeof sizes)[number]

const loadTextSize = (): Size => sizes.find((size) => size === loadLocal('study.text')) ?? 'M'

export function Article({ part }: { part: Pick<Part, 'text' | 'title'> }) {
  const t = useT()
  const [size, setSize] = useState(loadTextSize)
  const paragraphs = part.text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
  return (
    <section className="card article" data-size={size} aria-label={part.title}>
      <h2>{part.title}</h2>
      <div className="acts">
        <ReadAloud text={paragraphs.map((line) => line.replace(/^## /, '')).join('\n')} />
        <Choice
          label={t('mobile.study.textSize')}
          quiet
          value={size}
          options={sizes.map((value) => ({ value, name: t(`mobile.study.size.${value}`) }))}
          onChange={(to) => {
            saveLocal('study.text', to)
            setSize(to)
          }}
        />
      </div>
      <div className="article-text">
        {paragraphs.map((line, n) =>
          // Index keys are safe because paragraphs are never reordered.
          // oxlint-disable-next-line react/no-array-index-key
          line.startsWith('## ') ? <h3 key={n}>{line.slice(3)}</h3> : <p key={n}>{line}</p>,
        )}
      </div>
    </section>
  )
}
