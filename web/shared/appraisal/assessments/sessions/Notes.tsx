/** An expert's notes. Each stores the time when typing began, so the recording can be played from that point. */
import { useState } from 'react'
import type { BodyOf } from '#contract/operation'
import { putSessionNote } from '#contract/appraisal/sessions'
import { timeOf } from '../../../dates.ts'
import { newId } from '../../../device.ts'
import { InlineField, InlineForm } from '../../../form/InlineForm.tsx'
import { useT } from '../../../i18n.ts'
import { loadDraft, saveDraft } from '../../../offline/drafts.ts'
import { useAction } from '../../../query.ts'
import { RoomRecord } from '../../../core/rooms/RoomRecord.tsx'
import { useSession } from '../../../session.tsx'
import { useSessionCommands } from './sessionCache.ts'
import { RejectedCommands } from './ScoringPad.tsx'
import { type At, isLive, type Seated } from './translations.ts'

interface NoteDraft {
  id: string
  at: string
  code: string | null
  text: string
}

export function Notes({ params, session, code: current }: { params: At; session: Seated; code: string | undefined }) {
  const t = useT()
  const { accountId } = useSession().me
  const name = `note ${params.sessionId}`
  const [draft, setDraft] = useState(() => loadDraft(accountId, name) as NoteDraft | null)
  const [playing, play] = useState<string>()
  const { run, busy, problem } = useAction(putSessionNote)
  const { waiting, refused } = useSessionCommands(putSessionNote, params)
  const write = (note: NoteDraft | null) => {
    setDraft(note)
    saveDraft(accountId, name, note)
  }
  async function save({ id: noteId, ...body }: NoteDraft): Promise<void> {
    await run({ params: { ...params, noteId }, body })
    write(null)
  }
  const unsent = waiting
    .map((act) => ({ ...(act.body as BodyOf<typeof putSessionNote>), id: act.params['noteId'] ?? '', at: act.deviceAt }))
    .filter(({ id }) => !session.notes.some((note) => note.id === id))
    .map((note) => ({ ...note, isOwn: false, name: t('sessions.pad.here') }))
  const notes = [...session.notes, ...unsent]
  const hasEnded = session.state !== 'WAITING' && !isLive(session)
  return (
    <section className="card" aria-label={t('sessions.notes.title')}>
      <div className="apart">
        <h3>{t('sessions.notes.title')}</h3>
        <small>{t(session.calibration === null ? 'sessions.notes.own' : 'sessions.notes.shared')}</small>
      </div>
      {notes.length > 0 && (
        <ol className="session-log">
          {notes.map(({ id, at, code, text, isOwn, name: by }) => (
            <li key={id}>
              <time dateTime={at}>{timeOf(at)}</time>
              <span className="prose">
                {code !== null && <span className="tag">{code}</span>} {text}
                {!isOwn && <small>{by}</small>}
              </span>
              {hasEnded && (
                <button type="button" className="text" aria-expanded={playing === id} onClick={() => play(playing === id ? undefined : id)}>
                  {t('sessions.notes.play')}
                  <span className="unseen"> {timeOf(at)}</span>
                </button>
              )}
              {playing === id && <RoomRecord roomId={params.sessionId} at={at} />}
            </li>
          ))}
        </ol>
      )}
      <InlineForm
        className="inline-row session-say"
        submitLabel={t('sessions.notes.take')}
        buttonClassName="button outline"
        action={{ busy, problem }}
        ready={Boolean(draft?.text.trim())}
        onSend={() => draft && save(draft)}
        renderError={(message) => (refused.length > 0 ? <RejectedCommands operation={putSessionNote} params={params} /> : message)}
      >
        <InlineField
          label={t('sessions.notes.write')}
          hidesLabel
          placeholder={t('sessions.notes.write')}
          name="text"
          maxLength={1000}
          readOnly={busy}
          value={draft?.text ?? ''}
          onChange={(text) =>
            write(text === '' ? null : { id: newId(), at: new Date().toISOString(), code: current ?? null, ...draft, text })
          }
        />
      </InlineForm>
    </section>
  )
}
