import { Button } from 'antd'
import { useContributions } from '../../../../shared/party-life/meetings/contributions.ts'
import { formatDateTime } from '../../../../shared/dates.ts'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { VoiceNotePlayer } from '../../../../shared/party-life/meetings/VoiceNotePlayer.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'

/** Lists contributions sent by members who are travelling, and whether each counts as online attendance. */
export function RemoteContributions({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  const { contributions, busy, problem } = useContributions(gathering)
  if (contributions.length === 0) return null
  return (
    <section aria-labelledby="heard">
      <h3 id="heard">{t('shared.way.title')}</h3>
      <FormError problem={problem} />
      <ul>
        {contributions.map(({ id, name, text, voice, deviceAt, decided, choices }) => (
          <li key={id}>
            <p>
              <b>{name}</b> <span className="quiet">{formatDateTime(deviceAt, language)}</span>
            </p>
            {text !== '' && <p className="prose">{text}</p>}
            {voice && <VoiceNotePlayer of={voice} name={name} />}
            <p className="quiet">{decided}</p>
            {choices.length > 0 && (
              <div className="buttons">
                {choices.map(({ word, choose }) => (
                  <Button key={word} size="small" disabled={busy} onClick={choose}>
                    {word}
                  </Button>
                ))}
              </div>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}
