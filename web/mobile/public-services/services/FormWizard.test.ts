// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { fireEvent, within } from '@testing-library/dom'
import { createElement, type ReactElement, useState } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { expect, onTestFinished, test } from 'vitest'
import type { Answers } from '#procedures'
import { Problem } from '../../../shared/client.ts'
import type { Guide } from '../../../shared/core/cases/caseAnswers.ts'
import { FormWizard } from './FormWizard.tsx'

const field = (zh: string) => ({ type: 'text', words: { zh, en: zh } })
const forms = { outcome: { result: field('实施结果'), overseen: field('审核人') } }
const guide = { code: 'test', words: { zh: '事项', en: 'Matter' }, forms } as unknown as Guide

function PrefilledForm({ initial, problem }: { initial: Answers; problem: Problem | null }): ReactElement {
  const [answers, onChange] = useState(initial)
  const fixed = { guide, form: 'outcome', back: '/', act: '提交', busy: false, onSend: () => Promise.resolve() }
  return createElement(FormWizard, { ...fixed, begin: 'check', answers, onChange, problem })
}

function open(initial: Answers, problem: Problem | null = null): void {
  history.replaceState(null, '', '/')
  const root = createRoot(document.body.appendChild(document.createElement('div')))
  onTestFinished(() => root.unmount())
  flushSync(() =>
    root.render(createElement(QueryClientProvider, { client: new QueryClient() }, createElement(PrefilledForm, { initial, problem }))),
  )
}

const screen = within(document.body)
const typeResult = (value: string) => flushSync(() => fireEvent.input(screen.getByLabelText('实施结果'), { target: { value } }))

test('a prefilled form stays on its unanswered field while the user types', () => {
  open({ overseen: '陈万福' })
  typeResult('已')
  expect(screen.getByRole<HTMLTextAreaElement>('textbox').value).toBe('已')
})

test('a server error disappears when the answer is edited', () => {
  const message = '请删除个人信息'
  open({ result: '张三家', overseen: '陈万福' }, new Problem('INVALID', 422, message, [{ path: 'body.answers.result', message }]))
  expect(screen.queryByText(message)).not.toBeNull()
  typeResult('已完工')
  expect(screen.queryByText(message)).toBeNull()
})
