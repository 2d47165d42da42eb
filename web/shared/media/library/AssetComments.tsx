/** Review comments (审片意见), each at a time mark of the player beside them. */
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { deleteAssetComment, listAssetComments, putAssetComment } from '#contract/media/library'
import { newId } from '../../device.ts'
import { useT } from '../../i18n.ts'
import { useAction, useOperation } from '../../query.ts'
import { Failed } from '../../states.tsx'
import { formatTimeMark } from '../player/timeMarks.ts'
import './translations.ts'
import './comments.css'

interface AssetCommentsProps {
  organisationId: string
  assetId: string
  /** The player's position. */
  seconds: number
  onSeek: (position: { seconds: number }) => void
}

export function AssetComments({ organisationId, assetId, seconds, onSeek }: AssetCommentsProps): ReactElement {
  const t = useT()
  const inputId = useId()
  const params = { organisationId, assetId }
  const request = useOperation(listAssetComments, { params })
  const adding = useAction(putAssetComment)
  const deleting = useAction(deleteAssetComment)
  // The time mark is fixed by the first character, because the film plays on while the reviewer types.
  const [draft, setDraft] = useState<{ id: string; atSeconds: number; text: string }>()
  const problem = adding.problem ?? deleting.problem

  function submit(event: FormEvent): void {
    event.preventDefault()
    if (draft === undefined || adding.busy) return
    const { id: commentId, ...body } = draft
    adding.run({ params: { ...params, commentId }, body }).then(
      () => setDraft(undefined),
      () => {},
    )
  }

  if (request.data === undefined && request.error) return <Failed problem={request.error} retry={() => void request.refetch()} />
  return (
    <div className="asset-comments stack">
      <form onSubmit={submit}>
        <label htmlFor={inputId}>{t('films.comments.label', { time: formatTimeMark(draft?.atSeconds ?? seconds) })}</label>
        <input
          id={inputId}
          required
          maxLength={500}
          autoComplete="off"
          value={draft?.text ?? ''}
          onChange={({ target: { value: text } }) =>
            setDraft(text === '' ? undefined : { id: newId(), atSeconds: draft?.atSeconds ?? seconds, text })
          }
        />
        <button type="submit" className="button outline">
          {t('films.comments.add')}
        </button>
      </form>
      {problem && (
        <p className="bad" role="alert">
          {problem.fields[0]?.message ?? problem.message}
        </p>
      )}
      {request.data?.items.length === 0 && <p className="quiet">{t('films.comments.empty')}</p>}
      <ul aria-label={t('films.comments.title')}>
        {request.data?.items.map(({ id: commentId, atSeconds, text, authorName, isMine }) => {
          const time = formatTimeMark(atSeconds)
          return (
            <li key={commentId}>
              <button
                type="button"
                className="text"
                aria-label={t('films.comments.seek', { time })}
                onClick={() => onSeek({ seconds: atSeconds })}
              >
                {time}
              </button>
              <p className="prose">
                {text} <small>{authorName}</small>
              </p>
              {isMine && (
                <button
                  type="button"
                  className="text quiet"
                  aria-label={t('films.comments.removeAt', { time })}
                  onClick={() => void deleting.run({ params: { ...params, commentId } }).catch(() => {})}
                >
                  {t('films.comments.remove')}
                </button>
              )}
            </li>
          )
        })}
      </ul>
    </div>
  )
}
