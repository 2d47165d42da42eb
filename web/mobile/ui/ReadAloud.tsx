/** Text-to-speech button. Hidden if the device has no speech synthesis. */
import { useT } from '../../shared/i18n.ts'
import { useReadAloud } from '../../shared/readAloud.ts'
import { Icon } from './Icon.tsx'

export function ReadAloud({ text }: { text: string }) {
  const t = useT()
  const reading = useReadAloud(text)
  if (reading === undefined) return null
  return (
    <button type="button" className="button outline wide" aria-pressed={reading.speaking} onClick={reading.toggle}>
      <Icon name="speak" />
      {t(reading.speaking ? 'mobile.stopReading' : 'mobile.readAloud')}
    </button>
  )
}
