import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { printView } from './print.ts'

const print = vi.fn<() => void>()
const placeholder = '<div data-state="loading"></div>'

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  print.mockClear()
  window.print = print
})
afterEach(() => {
  vi.useRealTimers()
  document.body.replaceChildren()
})

function pressPrint(): void {
  printView({ currentTarget: document.querySelector('button') as Element })
}

test('a pane prints at once, although the page behind it is loading', () => {
  document.body.innerHTML = `${placeholder}<div class="beside-body"><button></button></div>`
  pressPrint()
  expect(print).toHaveBeenCalledOnce()
})

test('a loading page prints once when it has loaded, however often the button was pressed', () => {
  document.body.innerHTML = `<button></button>${placeholder}`
  pressPrint()
  pressPrint()
  vi.advanceTimersByTime(5000)
  expect(print).not.toHaveBeenCalled()
  document.querySelector('[data-state]')?.remove()
  vi.advanceTimersByTime(100)
  expect(print).toHaveBeenCalledOnce()
})

test('a page that never loads is printed after 30 seconds', () => {
  document.body.innerHTML = `<button></button>${placeholder}`
  pressPrint()
  vi.advanceTimersByTime(29_000)
  expect(print).not.toHaveBeenCalled()
  vi.advanceTimersByTime(1000)
  expect(print).toHaveBeenCalledOnce()
})

test('nothing is printed if another page or an error has replaced the loading page', () => {
  document.body.innerHTML = `<button></button>${placeholder}`
  pressPrint()
  document.body.innerHTML = '<div data-state="offline"></div>'
  vi.runAllTimers()
  expect(print).not.toHaveBeenCalled()
})
