import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { fireEvent, screen, waitFor, within } from '@testing-library/dom'
import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Problem } from '../client.ts'
import { DuesField, DuesForm } from '../membership/dues/parts.tsx'
import { BaseForm } from './BaseForm.tsx'
import { clearAllDrafts } from './draft.ts'
import { InlineField, InlineForm } from './InlineForm.tsx'

/** Returns a function that renders into an empty page, and later renders again. */
function createPage(): (content: ReactNode) => void {
  const container = document.body.appendChild(document.createElement('div'))
  const root = createRoot(container)
  const queries = new QueryClient()
  onTestFinished(() => {
    root.unmount()
    container.remove()
    clearAllDrafts()
  })
  return (content) => flushSync(() => root.render(<QueryClientProvider client={queries}>{content}</QueryClientProvider>))
}

const descriptionOf = (field: HTMLElement) => document.getElementById(field.getAttribute('aria-describedby') ?? '')?.textContent

const createForm = (problem: Problem | null) => (
  <InlineForm aria-label="申请" submitLabel="保存" action={{ busy: false, problem }} onSend={() => {}}>
    <InlineField label="标题" name="title" />
    <details>
      <InlineField label="事由" name="reason" />
    </details>
  </InlineForm>
)

test('a form is not submitted again while it is busy, nor before it is ready', () => {
  const render = createPage()
  const onSend = vi.fn<() => void>()
  for (const [busy, ready] of [
    [false, true],
    [true, true],
    [false, false],
  ] as const) {
    render(<BaseForm aria-label="申请" action={{ busy, problem: null }} ready={ready} onSend={onSend} />)
    fireEvent.submit(screen.getByLabelText('申请'))
    expect(onSend).toHaveBeenCalledOnce()
  }
})

test('Ctrl-Enter submits from a text area, and Enter does not', () => {
  const onSend = vi.fn<() => void>()
  createPage()(
    <InlineForm submitLabel="保存" onSend={onSend}>
      <InlineField label="事由" rows={2} />
    </InlineForm>,
  )
  fireEvent.keyDown(screen.getByLabelText('事由'), { key: 'Enter' })
  expect(onSend).not.toHaveBeenCalled()
  fireEvent.keyDown(screen.getByLabelText('事由'), { key: 'Enter', ctrlKey: true })
  expect(onSend).toHaveBeenCalledOnce()
})

test('a refused field shows its error and takes the focus, and the form shows the other errors', () => {
  const render = createPage()
  render(createForm(null))
  const fields = [
    { path: 'body.reason', message: '事由太长' },
    { path: 'body.version', message: '版本有误' },
  ]
  render(createForm(new Problem('INVALID', 422, '填写有误', fields)))
  const reason = screen.getByLabelText('事由')
  expect(document.activeElement).toBe(reason)
  expect(reason.closest('details')?.open).toBe(true)
  expect(descriptionOf(reason)).toBe('事由太长')
  expect(screen.getByLabelText('标题').getAttribute('aria-invalid')).toBe('false')
  const alerts = within(screen.getByLabelText('申请')).getAllByRole('alert')
  expect(alerts.map(({ textContent }) => textContent)).toEqual(['事由太长', '版本有误'])
})

test('an error of the whole form describes its fields', () => {
  createPage()(createForm(new Problem('OFFLINE', 0, '网络不可用')))
  expect(descriptionOf(screen.getByLabelText('标题'))).toBe('网络不可用')
})

test('a dues form keeps its note until it is saved, and never its amount', async () => {
  const render = createPage()
  // Node's FormData cannot read a form.
  vi.stubGlobal('FormData', window.FormData)
  onTestFinished(() => void vi.unstubAllGlobals())
  const saved: string[] = []
  const reopen = () => {
    render(null)
    render(
      <DuesForm act="保存" draftName="used" send={(field) => Promise.resolve(saved.push(field('note')))}>
        <DuesField label="金额" name="fen" optional />
        <DuesField label="用途" name="note" />
      </DuesForm>,
    )
    return ['金额', '用途'].map((label) => screen.getByLabelText<HTMLInputElement>(label).value)
  }
  reopen()
  fireEvent.input(screen.getByLabelText('金额'), { target: { value: '12' } })
  fireEvent.input(screen.getByLabelText('用途'), { target: { value: '订阅党报' } })
  expect(reopen()).toEqual(['', '订阅党报'])
  fireEvent.click(screen.getByText('保存'))
  await waitFor(() => expect(screen.getByLabelText<HTMLInputElement>('用途').value).toBe(''))
  expect(saved).toEqual(['订阅党报'])
  expect(reopen()).toEqual(['', ''])
})
