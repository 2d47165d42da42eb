/** Shows the files in a form's answers. Images and audio are embedded, and other files are downloaded. */
import { useEffect, useState } from 'react'
import { type Answers, type Attached, filesIn, mostOf } from '#procedures'
import { useT } from '../../i18n.ts'
import { useFile } from '../../download.ts'

interface AttachmentsProps {
  answers: Answers
  fetch: (fileId: string) => Promise<File>
}

export function Attachments({ answers, fetch }: AttachmentsProps) {
  const files = filesIn(answers)
  if (files.length === 0) return null
  if (files.length > mostOf.files) return <Pages files={files} fetch={fetch} />
  return (
    <ul className="attached">
      {files.map((file) => (
        <li key={file.fileId}>
          <One file={file} fetch={fetch} />
        </li>
      ))}
    </ul>
  )
}

interface OneProps {
  file: Attached
  fetch: AttachmentsProps['fetch']
}

const One = (one: OneProps) => (/^(image|audio)\//.test(one.file.mediaType) ? <Picture {...one} /> : <Other {...one} />)

/** Shows a long scan one page at a time and fetches only that page, because eighty pages can be 70 MB. */
function Pages({ files, fetch }: Pick<OneProps, 'fetch'> & { files: readonly Attached[] }) {
  const t = useT()
  const [at, turn] = useState(0)
  const file = files[at]
  return (
    <div className="attached attached-pages">
      <div>
        <button type="button" className="text link" onClick={() => turn(Math.max(0, at - 1))}>
          {t('shared.answer.before')}
        </button>
        <select
          className="choice"
          aria-label={t('shared.answer.pages', { count: files.length })}
          value={at}
          onChange={({ target }) => turn(Number(target.value))}
        >
          {files.map(({ fileId, name }, n) => (
            <option key={fileId} value={n}>
              {n + 1} / {files.length} · {name}
            </option>
          ))}
        </select>
        <button type="button" className="text link" onClick={() => turn(Math.min(files.length - 1, at + 1))}>
          {t('shared.answer.after')}
        </button>
      </div>
      {file && <One key={file.fileId} file={file} fetch={fetch} />}
    </div>
  )
}

function Picture({ file: { fileId, name, mediaType }, fetch }: OneProps) {
  const [address, setAddress] = useState<string>()
  useEffect(() => {
    let made: string | undefined
    let gone = false
    const show = async () => {
      const file = await fetch(fileId)
      if (gone) return
      made = URL.createObjectURL(file)
      setAddress(made)
    }
    // If the fetch fails, the file name is shown instead.
    show().catch(() => {})
    return () => {
      gone = true
      if (made !== undefined) URL.revokeObjectURL(made)
    }
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- fetched once for each file
  }, [fileId])
  if (address === undefined) return name
  // oxlint-disable-next-line jsx-a11y/media-has-caption -- somebody's voice, of which there is no text
  if (mediaType.startsWith('audio/')) return <audio src={address} controls aria-label={name} />
  return (
    <a href={address} target="_blank" rel="noreferrer">
      <img src={address} alt={name} />
    </a>
  )
}

function Other({ file: { fileId, name }, fetch }: OneProps) {
  const { take, taking } = useFile(() => fetch(fileId))
  return (
    <button type="button" className="text link" disabled={taking !== undefined} onClick={() => take('')}>
      {name}
    </button>
  )
}
