/** The incoming call prompt, shown over any page. */
import { useEffect } from 'react'
import { RoomIcon } from './RoomIcon.tsx'
import { useT } from './translations.ts'

/**
 * Plays two notes and vibrates every three seconds, if the device allows it.
 * @returns a function that stops the ringing
 */
function startRingtone(): () => void {
  const audio = new AudioContext()
  const once = () => {
    if ('vibrate' in navigator) navigator.vibrate([300, 150, 300])
    for (const [n, frequency] of [660, 880].entries()) {
      const [note, volume, at] = [new OscillatorNode(audio, { frequency }), new GainNode(audio), audio.currentTime + n * 0.4]
      volume.gain.setValueAtTime(0.2, at).exponentialRampToValueAtTime(0.001, at + 0.7)
      note.connect(volume).connect(audio.destination)
      note.start(at)
      note.stop(at + 0.7)
    }
  }
  once()
  const timer = setInterval(once, 3000)
  return () => {
    clearInterval(timer)
    void audio.close()
  }
}

export function IncomingCall({ byName, answer, decline }: { byName: string; answer: () => void; decline: () => void }) {
  const t = useT()
  useEffect(() => startRingtone(), [])
  return (
    <aside className="room-ringing card" aria-label={t('rooms.ringing.title')}>
      <p role="alert">
        <small>{t('rooms.ringing.title')}</small>
        <b>{byName}</b>
      </p>
      <p className="quiet">{t('rooms.ringing.note')}</p>
      <div className="room-pair">
        <button type="button" className="button outline" onClick={decline}>
          {t('rooms.ringing.decline')}
        </button>
        <button type="button" className="button" onClick={answer}>
          <RoomIcon name="camera" />
          {t('rooms.ringing.answer')}
        </button>
      </div>
    </aside>
  )
}
