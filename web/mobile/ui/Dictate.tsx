/**
 * Dictation button, shown if the browser has speech recognition. Recognised text is appended to the field, where the user can correct it.
 */
import { useEffect, useRef, useState } from 'react'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { Icon } from './Icon.tsx'

/** The parts of `SpeechRecognition` (or `webkitSpeechRecognition`) that this file uses. */
interface Recogniser extends EventTarget {
  lang: string
  continuous: boolean
  start: () => void
  stop: () => void
}
interface RecognitionEvent extends Event {
  resultIndex: number
  results: ArrayLike<ArrayLike<{ transcript: string }> & { isFinal: boolean }>
}
type Window = typeof window & { SpeechRecognition?: new () => Recogniser; webkitSpeechRecognition?: new () => Recogniser }

const findRecogniserClass = () => (window as Window).SpeechRecognition ?? (window as Window).webkitSpeechRecognition

export function Dictate({ onText }: { onText: (text: string) => void }) {
  const t = useT()
  const language = useLanguage()
  const [listening, setListening] = useState(false)
  const recogniser = useRef<Recogniser>(undefined)
  const latest = useRef(onText)
  useEffect(() => {
    latest.current = onText
  }, [onText])
  useEffect(() => () => recogniser.current?.stop(), [])
  const RecogniserClass = findRecogniserClass()
  if (RecogniserClass === undefined) return null

  function toggle(Constructor: new () => Recogniser) {
    if (listening) return recogniser.current?.stop()
    const instance = new Constructor()
    instance.lang = language === 'zh' ? 'zh-CN' : 'en-GB'
    instance.continuous = true
    instance.addEventListener('result', (event) => {
      const { results, resultIndex } = event as RecognitionEvent
      const transcript = Array.from({ length: results.length - resultIndex }, (_, n) => results[resultIndex + n])
        .filter((result) => result?.isFinal === true)
        .map((result) => result?.[0]?.transcript ?? '')
        .join('')
      if (transcript !== '') latest.current(transcript)
    })
    instance.addEventListener('end', () => setListening(false))
    instance.addEventListener('error', () => setListening(false))
    recogniser.current = instance
    instance.start()
    setListening(true)
  }

  return (
    <button type="button" className="text" aria-pressed={listening} onClick={() => toggle(RecogniserClass)}>
      <Icon name="listen" />
      {t(listening ? 'mobile.dictate.stop' : 'mobile.dictate.start')}
    </button>
  )
}
