/** Review comments (审片意见), each at a time mark of the player beside them. */
import type { ReactElement } from 'react'
import { deleteAssetComment, listAssetComments, putAssetComment } from '#contract/media/library'
import { newId } from '../../device.ts'
import { InlineField, InlineForm } from '../../form/InlineForm.tsx'
import { ProblemMessage } from '../../form/ProblemMessage.tsx'
import { useDraft } from '../../form/draft.ts'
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
  const params = { organisationId, assetId }
  const request = useOperation(listAssetComments, { params })
  const adding = useAction(putAssetComment)
  const deleting = useAction(deleteAssetComment)
  // The time mark is fixed by the first character, because the film plays on while the reviewer types.
  const draft = useDraft(`assetComment.${assetId}`, { id: '', atSeconds: seconds, text: '' })

  async function submit(): Promise<void> {
    const { id: commentId, ...body } = draft.value
    await adding.run({ params: { ...params, commentId }, body })
    draft.clear()
  }

  if (request.data === undefined && request.error) return <Failed problem={request.error} retry={() => void request.refetch()} />
  return (
    <div className="asset-comments stack">
      <InlineForm
        className="inline-row"
        submitLabel={t('films.comments.add')}
        buttonClassName="button outline"
        action={adding}
        onSend={submit}
      >
        <InlineField
          label={t('films.comments.label', { time: formatTimeMark(draft.value.atSeconds) })}
          name="text"
          required
          maxLength={500}
          value={draft.value.text}
          onChange={(text) => (text === '' ? draft.clear() : draft.change({ id: newId(), text }))}
        />
      </InlineForm>
      <ProblemMessage problem={deleting.problem} />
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
