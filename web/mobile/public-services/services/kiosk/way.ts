/**
 * Where somebody is on a kiosk, and how they came there: in memory, so that the browser's address and history never change. It stands in for the browser's own
 * back, which is all that pages use of it.
 */
import { memoryLocation } from 'wouter/memory-location'

/** What is done at a station. Everything else of the phone is about somebody's own device, or keeps something on it. */
const open = /^\/(stations|agencies|follow|news|items|services|cases|halls|exhibits)(\/|\?|$)/

/** @param refused called instead of going to a page that a kiosk does not have */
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
