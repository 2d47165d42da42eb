/** Units' comments on a scheme with the replies, and the form to add a comment. */
import { type ReactNode, useState } from 'react'
import type { z } from 'zod'
import { commentOnScheme, listOwnSchemeComments, type SchemeComment } from '#contract/appraisal/schemes'
import { formatDate, formatDateTime } from '../../../dates.ts'
import { newId } from '../../../device.ts'
import { useLanguage, useT } from '../../../i18n.ts'
import { useAction, useOperation } from '../../../query.ts'
import { requestId } from '../../../requestId.ts'
import './translations.ts'

export function SchemeCommentItem({ comment, children }: { comment: z.output<typeof SchemeComment>; children?: ReactNode }) {
  const [t, language] = [useT(), useLanguage()]
  const { unitName, byName, at, text, answer, answeredBy } = comment
  return (
    <div className="scheme-comment">
      <p className="quiet">
        {unitName} · {byName} · {formatDateTime(at, language)}
      </p>
      <p className="prose">{text ?? t('schemes.comments.none')}</p>
      {answer !== null && (
        <p className="follows prose">
          <span className="quiet">{t('schemes.comments.answeredBy', { name: answeredBy })}</span> {answer}
        </p>
      )}
      {answer === null && text !== null && (children ?? <p className="quiet">{t('schemes.comments.waits')}</p>)}
    </div>
  )
}

export function UnitComments({ params }: { params: { organisationId: string; sessionId: string } }) {
  const [t, language] = [useT(), useLanguage()]
  const { data } = useOperation(listOwnSchemeComments, { params })
  const { run, busy, problem } = useAction(commentOnScheme)
  const [draft, setDraft] = useState<{ id: string; text: string } | null>(null)
  if (data === undefined || (data.until === null && data.items.every(({ text }) => text === null))) return null
  const { until, hasSpoken, items } = data
  const send = (id: string, text: string | null) =>
    run({ params, body: { id, text } }).then(
      () => setDraft(null),
      () => {},
    )
  return (
    <section className={until === null || hasSpoken ? 'card' : 'card wait-edge'} aria-label={t('schemes.comments.title')}>
      <h2>{t('schemes.comments.title')}</h2>
      {items.map((each) => (
        <SchemeCommentItem key={each.id} comment={each} />
      ))}
      {until !== null && <p>{t(hasSpoken ? 'schemes.comments.more' : 'schemes.comments.asked', { day: formatDate(until, language) })}</p>}
      {until !== null && draft !== null && (
        <textarea
          // oxlint-disable-next-line jsx-a11y/no-autofocus -- it appears because it was asked for
          autoFocus
          rows={3}
          maxLength={500}
          aria-label={t('schemes.comments.what')}
          placeholder={t('schemes.comments.what')}
          value={draft.text}
          onChange={({ target }) => setDraft({ ...draft, text: target.value })}
        />
      )}
      {problem !== null && (
        <p className="bad" role="alert">
          {problem.message}
        </p>
      )}
      {until !== null &&
        (draft === null ? (
          <div className="acts">
            {!hasSpoken && (
              <button
                type="button"
                className="button"
                disabled={busy}
                onClick={() => void send(requestId('no comment', location.href), null)}
              >
                {t('schemes.comments.none')}
              </button>
            )}
            <button type="button" className="button outline" onClick={() => setDraft({ id: newId(), text: '' })}>
              {t('schemes.comments.write')}
            </button>
          </div>
        ) : (
          <div className="acts">
            <button
              type="button"
              className="button"
              disabled={busy || draft.text.trim() === ''}
              onClick={() => void send(draft.id, draft.text)}
            >
              {t('schemes.comments.send')}
            </button>
            <button type="button" className="text" onClick={() => setDraft(null)}>
              {t('schemes.cancel')}
            </button>
          </div>
        ))}
    </section>
  )
}
