/**
 * In-memory router for the kiosk, so that the browser's URL and history never change. It also replaces `history.back`, the only history
 * function that the pages use.
 */
import { memoryLocation } from 'wouter/memory-location'

/** Paths available on a kiosk. Other mobile pages need a personal device or store data on it. */
const open = /^\/(stations|agencies|follow|news|items|services|cases|halls|exhibits)(\/|\?|$)/

/** @param refused called instead of navigating if the path is not allowed on a kiosk */
export function wayFrom(home: string, refused: () => void) {
  const memory = memoryLocation({ path: home })
  const before: string[] = []
  let here = home
  function show(address: string) {
    here = address
    memory.navigate(address)
    window.scrollTo(0, 0)
  }
  function go(to: string, { replace = false } = {}) {
    const [asked = ''] = (to.startsWith('?') ? `${here.split('?')[0]}${to}` : to).split('#')
    const address = asked === '/' || asked === '/me' ? home : asked
    if (!open.test(address)) return refused()
    if (!replace) {
      before.push(here)
      window.dispatchEvent(new Event('pushState'))
    }
    show(address)
  }
  function back() {
    show(before.pop() ?? home)
    window.dispatchEvent(new Event('popstate'))
  }
  const useHere = (): [string, typeof go] => [memory.hook()[0], go]
  return { go, back, hook: useHere, searchHook: memory.searchHook }
}
