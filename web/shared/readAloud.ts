/** Reads text aloud in the user's language with the device's speech synthesis. */
import { useEffect, useState } from 'react'
import { useLanguage } from './i18n.ts'

/** Slightly slower than normal speech. */
const rate = 0.9

/** Splits text into sentences, because some voices stop partway through a long text. A decimal point ends none. */
const splitSentences = (text: string) => text.split(/(?<=[。！？；!?]|\.(?!\d))\s*|\n+/).filter((sentence) => sentence.trim() !== '')

/** Returns the speaking state and a toggle, or undefined if the device has no speech synthesis. */
export function useReadAloud(text: string): { speaking: boolean; toggle: () => void } | undefined {
  const language = useLanguage()
  const [speaking, setSpeaking] = useState(false)
  useEffect(() => () => window.speechSynthesis?.cancel(), [])
  if (!('speechSynthesis' in window)) return undefined

  function toggle() {
    window.speechSynthesis.cancel()
    if (speaking) return setSpeaking(false)
    const parts = splitSentences(text).map((sentence) => {
      const utterance = new SpeechSynthesisUtterance(sentence)
      utterance.lang = language === 'zh' ? 'zh-CN' : 'en-GB'
      utterance.rate = rate
      utterance.addEventListener('error', () => setSpeaking(false))
      return utterance
    })
    parts.at(-1)?.addEventListener('end', () => setSpeaking(false))
    setSpeaking(parts.length > 0)
    for (const utterance of parts) window.speechSynthesis.speak(utterance)
  }
  return { speaking, toggle }
}
