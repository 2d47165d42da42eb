import { expect, onTestFinished, test, vi } from 'vitest'
import { press } from './renderPages.tsx'

test.each([
  ['disabled', { disabled: true }, { disabled: false }],
  ['loading', { className: 'ant-btn-loading' }, { className: '' }],
])('press waits while a button is %s', async (_state, busy, ready) => {
  const button = document.body.appendChild(Object.assign(document.createElement('button'), { textContent: '删除', ...busy }))
  onTestFinished(() => button.remove())
  const clicked = vi.fn<() => void>()
  setTimeout(() => Object.assign(button, ready).addEventListener('click', clicked), 200)
  await press('删除')
  expect(clicked).toHaveBeenCalledOnce()
})
