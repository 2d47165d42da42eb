/** Shows an article with adjustable text size and a read-aloud button. */
import { useState } from 'react'
import type { RichDocument } from '#contract/media/document'
import { spellPowers } from '#contract/media/scriptText'
import { saveLocal, loadLocal } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { DocumentView } from '../../../shared/media/document/DocumentView.tsx'
import type { LoadFile } from '../../../shared/media/document/Picture.tsx'
import { documentOf } from '../../../shared/party-life/study/articleDocument.ts'
import { Choice } from '../../ui/Choice.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import './study.css'
import './translations.ts'

const sizes = ['M', 'L', 'XL'] as const
type Size = (typeof sizes)[number]

const loadTextSize = (): Size => sizes.find((size) => size === loadLocal('study.text')) ?? 'M'

interface ArticleProps {
  part: { title: string; text: string; document?: RichDocument | null }
  /** Needed for an article with pictures. */
  loadFile?: LoadFile
}

const noFile: LoadFile = () => Promise.reject(new Error('this article has no files'))

export function Article({ part, loadFile = noFile }: ArticleProps) {
  const t = useT()
  const [size, setSize] = useState(loadTextSize)
  return (
    <section className="card article" data-size={size} aria-label={part.title}>
      <div className="acts">
        <ReadAloud text={spellPowers(part.text.replaceAll(/^## /gm, ''))} />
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
        <DocumentView document={documentOf(part)} loadFile={loadFile} />
      </div>
    </section>
  )
}
