/** Plays a gathering's voice note. The file is fetched when the user presses the button. */
import { useEffect, useState } from 'react'
import { getGatheringFile } from '#contract/party-life/meetings'
import { callForFile } from '../../client.ts'
import { useT } from '../../i18n.ts'

interface VoiceNotePlayerProps {
  of: { organisationId: string; gatheringId: string; fileId: string }
  /** The speaker's name. */
  name: string
}

export function VoiceNotePlayer({ of: params, name }: VoiceNotePlayerProps) {
  const t = useT()
  const [address, setAddress] = useState<string>()
  useEffect(() => () => (address === undefined ? undefined : URL.revokeObjectURL(address)), [address])
  if (address !== undefined) {
    // oxlint-disable-next-line jsx-a11y/media-has-caption -- a voice note of a minute has no captions; its words may stand beside it
    return <audio controls autoPlay src={address} aria-label={t('shared.voiceOf', { name })} />
  }
  const load = () =>
    void callForFile(getGatheringFile, { params }).then(
      (file) => setAddress(URL.createObjectURL(file)),
      () => {},
    )
  return (
    <button type="button" className="button small outline" onClick={load}>
      {t('shared.listenTo', { name })}
    </button>
  )
}
