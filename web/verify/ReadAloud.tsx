/** Reads the verdict aloud in large-text mode. Hidden if the device has no speech synthesis. */
import { useT } from '../shared/i18n.ts'
import { useReadAloud } from '../shared/readAloud.ts'

export function ReadAloud({ text }: { text: string }) {
  const t = useT()
  const reading = useReadAloud(text)
  if (reading === undefined) return null
  return (
    <button type="button" className="button outline" aria-pressed={reading.speaking} onClick={reading.toggle}>
      {t(reading.speaking ? 'verify.stopReading' : 'verify.readAloud')}
    </button>
  )
}
