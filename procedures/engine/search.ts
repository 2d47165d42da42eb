/** Finding what can be applied for by characters, pinyin or initials: the same on the server, a phone and a counter without a network. */
import type { LocalizedText } from '#rules'

/** Without spaces, and without the apostrophes that an input method puts between syllables. */
const plain = (text: string) => text.replaceAll(/[\s'’]/g, '').toLowerCase()

export interface Findable {
  names: readonly string[]
  about: string
}

/** What something is found by; made once where there are thousands. @param spelt its name in pinyin and by its initials */
export const findable = (name: LocalizedText, about?: LocalizedText, spelt = ''): Findable => ({
  names: [name.zh, name.en, ...spelt.split(' ')].map(plain),
  about: plain(`${name.zh}|${name.en}|${about?.zh ?? ''}|${about?.en ?? ''}`),
})

/** Those whose name begins so, then those whose name holds every word, then those that say the words of themselves; else in the order given. */
export function findAmong<One>(all: readonly One[], typed: string, by: (one: One) => Findable): One[] {
  const [whole, words] = [plain(typed), typed.split(/\s+/).map(plain)]
  const [begin, hold, say]: [One[], One[], One[]] = [[], [], []]
  for (const one of all) {
    const { names, about } = by(one)
    if (names.some((name) => name.startsWith(whole))) begin.push(one)
    else if (words.every((word) => names.some((name) => name.includes(word)))) hold.push(one)
    else if (words.every((word) => about.includes(word))) say.push(one)
  }
  return [...begin, ...hold, ...say]
}
