/** Lists contributions that members sent remotely, with the recorder's decision on each. */
import { useContributions } from '../../../../shared/party-life/meetings/contributions.ts'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { VoiceNotePlayer } from '../../../../shared/party-life/meetings/VoiceNotePlayer.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import type { Gathering } from './gathering.ts'

/** If a contribution arrived more than this long after it was made offline, also show the arrival time. */
const lateMilliseconds = 600_000

export function Contributions({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  const { contributions, busy, problem } = useContributions(gathering)
  if (contributions.length === 0) return null
  return (
    <section aria-labelledby="contributions">
      <h2 id="contributions">{t('shared.way.title')}</h2>
      <ErrorMessage problem={problem} />
      {contributions.map(({ id, name, text, voice, deviceAt, receivedAt, decided, choices }) => (
        <div key={id} className="card said">
          <p className="quiet">
            <b>{name}</b> {formatDateTime(deviceAt, language)}
            {Date.parse(receivedAt) - Date.parse(deviceAt) > lateMilliseconds && (
              <>（{t('mobile.way.arrived', { time: formatDateTime(receivedAt, language) })}）</>
            )}
          </p>
          {text !== '' && <p className="prose">{text}</p>}
          {voice && <VoiceNotePlayer of={voice} name={name} />}
          <p className="quiet">{decided}</p>
          {choices.length > 0 && (
            <div className="card-acts">
              {choices.map(({ isMain, word, choose }) => (
                <button key={word} type="button" className={`button small${isMain ? '' : ' outline'}`} disabled={busy} onClick={choose}>
                  {word}
                </button>
              ))}
            </div>
          )}
        </div>
      ))}
    </section>
  )
}
