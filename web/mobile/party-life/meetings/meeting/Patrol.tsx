/** Patrol mode, for members who are on the move: reads the agenda and its notes aloud, and accepts a text or voice contribution. */
import { useEffect } from 'react'
import { putContribution } from '#contract/party-life/attendance'
import { call } from '../../../../shared/client.ts'
import { formatDateTime } from '../../../../shared/dates.ts'
import { newId } from '../../../../shared/device.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { requestId } from '../../../../shared/requestId.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Field } from '../../../ui/Field.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { Page } from '../../../ui/Page.tsx'
import { ReadAloud } from '../../../ui/ReadAloud.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { useRejectedCommand } from '../../../portal/sync/useRejectedCommand.ts'
import { Contributions } from './Contributions.tsx'
import { useDraft } from './draft.ts'
import { type Gathering, type GatheringPath, gatheringHref } from './gathering.ts'
import { useVoice } from './useVoice.ts'
import { queueLegacyVoiceNotes, storeVoice } from './voiceNotes.ts'
import { WithGathering } from './WithGathering.tsx'
import { StorageWarning } from '../../../portal/install/StorageWarning.tsx'

export function Patrol(path: GatheringPath) {
  const t = useT()
  return (
    <WithGathering {...path} title={t('mobile.way.page')}>
      {(gathering) => (
        <Page title={t('mobile.way.page')} back={gatheringHref(gathering)}>
          <PatrolContent gathering={gathering} />
        </Page>
      )}
    </WithGathering>
  )
}

function PatrolContent({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  const { me } = useSession()
  const items = gathering.agenda.map(({ title }, n) => `${n + 1}. ${title}`)
  const notes = gathering.agenda.map(({ note }) => note).filter((note) => note !== '')
  const agenda = [gathering.title, formatDateTime(gathering.plannedStart, language), gathering.place, t('mobile.meeting.agenda'), ...items]
  const withMyContributions = {
    ...gathering,
    contributions: gathering.contributions.filter(({ memberId }) => memberId === me.member?.memberId),
  }
  return (
    <>
      <section className="card" aria-labelledby="agenda">
        <h2 id="agenda">{t('mobile.meeting.agenda')}</h2>
        <ReadAloud text={agenda.filter((part) => part !== '').join('，')} />
        {gathering.agenda.length === 0 ? (
          <p className="quiet">{t('mobile.meeting.noAgenda')}</p>
        ) : (
          <ol className="agenda points">
            {gathering.agenda.map((item) => (
              <li key={item.id}>
                <b>{item.title}</b>
              </li>
            ))}
          </ol>
        )}
      </section>
      {notes.length > 0 && (
        <section className="card" aria-labelledby="reading">
          <h2 id="reading">{t('mobile.way.reading')}</h2>
          <ReadAloud text={notes.join('。')} />
          {notes.map((note) => (
            <p key={note} className="prose">
              {note}
            </p>
          ))}
        </section>
      )}
      <ContributionForm gathering={gathering} owner={me.accountId} />
      <Contributions gathering={withMyContributions} />
    </>
  )
}

interface ContributionDraft {
  text: string
}
const emptyDraft: ContributionDraft = { text: '' }

function ContributionForm({ gathering, owner }: { gathering: Gathering; owner: string }) {
  const t = useT()
  const { organisationId, id: gatheringId } = gathering
  const { waiting, reached, isRetrying } = useSync()
  const waitingCount = waiting.filter(
    ({ operation, params }) => operation === putContribution.id && params['gatheringId'] === gatheringId,
  ).length
  const voice = useVoice()
  const rejected = useRejectedCommand(putContribution, { gatheringId })
  const rejectedFileId = rejected?.body.fileId ?? null
  const draft = useDraft(`way.${gatheringId}`, owner, emptyDraft, rejected && { text: rejected.body.text ?? '' })
  const recording = voice.state === 'recording'
  useEffect(() => void queueLegacyVoiceNotes(owner).catch(() => {}), [owner])

  const { run, busy, problem } = useAsyncAction(async (audio: Blob | undefined) => {
    const [text, deviceAt] = [draft.value.text.trim(), new Date().toISOString()]
    const fileId = audio === undefined ? rejectedFileId : newId()
    if (audio !== undefined && fileId !== null) await storeVoice(fileId, audio)
    const params = { organisationId, gatheringId, contributionId: rejected?.params.contributionId ?? requestId(gatheringId, text, audio) }
    await call(putContribution, { params, body: { text, fileId, deviceAt } })
    draft.clear()
    voice.drop()
  })

  return (
    <section className="card recording" aria-labelledby="say">
      <h2 id="say">{t('mobile.way.say')}</h2>
      {voice.possible && (
        <button
          type="button"
          className="button outline wide"
          aria-pressed={recording}
          onClick={() => (recording ? voice.stop() : void voice.start())}
        >
          <Icon name="listen" />
          {t(recording ? 'mobile.way.stop' : voice.voice === null ? 'mobile.way.record' : 'mobile.way.recordAgain')}
        </button>
      )}
      {voice.state === 'refused' && <p className="note bad">{t('mobile.way.refused')}</p>}
      {voice.voice !== null && (
        <div className="said">
          {/* oxlint-disable-next-line jsx-a11y/media-has-caption -- one's own voice note, not yet sent */}
          <audio controls src={voice.voice.address} aria-label={t('mobile.way.own')} />
          <button type="button" className="text quiet" onClick={() => voice.drop()}>
            {t('mobile.way.drop')}
          </button>
        </div>
      )}
      <Field label={t('mobile.way.text')}>
        {(attributes) => (
          <textarea
            {...attributes}
            rows={3}
            maxLength={2000}
            value={draft.value.text}
            onChange={(event) => draft.change({ text: event.target.value })}
          />
        )}
      </Field>
      <ErrorMessage problem={problem ?? rejected?.problem ?? null} />
      <button
        type="button"
        className="button wide"
        disabled={busy || recording || (voice.voice === null && rejectedFileId === null && draft.value.text.trim() === '')}
        onClick={() => void run(voice.voice?.blob).catch(() => {})}
      >
        {t('mobile.way.send')}
      </button>
      {waitingCount > 0 && (
        <p className="wait" role="status">
          {t('mobile.way.waiting', { count: waitingCount })}
        </p>
      )}
      {waitingCount > 0 && (isRetrying || !reached) && <StorageWarning />}
      <p className="note">{t('mobile.way.hint')}</p>
    </section>
  )
}
