/** Reads text aloud in the user's language with the device's speech synthesis. */
import { useEffect, useState } from 'react'
import { useLanguage } from './i18n.ts'

/** Slightly slower than normal speech. */
const rate = 0.9

/** Splits text into sentences, because some voices stop partway through a long text. */
const sentencesOf = (text: string) => text.split(/(?<=[。！？；.!?])\s*|\n+/).filter((sentence) => sentence.trim() !== '')

/** Returns the speaking state and a toggle, or undefined if the device has no speech synthesis. */
export function useReading(text: string): { speaking: boolean; toggle: () => void } | undefined {
  const language = useLanguage()
  const [speaking, setSpeaking] = useState(false)
  useEffect(() => () => window.speechSynthesis?.cancel(), [])
  if (!('speechSynthesis' in window)) return undefined

  function toggle() {
    window.speechSynthesis.cancel()
    if (speaking) return setSpeaking(false)
    const parts = sentencesOf(text).map((sentence) => {
      const words = new SpeechSynthesisUtterance(sentence)
      words.lang = language === 'zh' ? 'zh-CN' : 'en-GB'
      words.rate = rate
      words.addEventListener('error', () => setSpeaking(false))
      return words
    })
    parts.at(-1)?.addEventListener('end', () => setSpeaking(false))
    setSpeaking(parts.length > 0)
    for (const words of parts) window.speechSynthesis.speak(words)
  }
  return { speaking, toggle }
}
