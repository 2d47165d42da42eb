import { Input, InputNumber, Select } from 'antd'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { expect, onTestFinished, test } from 'vitest'
import { light } from '../../shared/tokens.ts'
import { ThemeProvider } from './ThemeProvider.tsx'

test('a focused field has the colour of links, and not the red of the brand', () => {
  const root = createRoot(document.createElement('div'))
  onTestFinished(() => root.unmount())
  flushSync(() =>
    root.render(
      <ThemeProvider>
        <Input />
        <InputNumber />
        <Select />
      </ThemeProvider>,
    ),
  )
  for (const name of ['input', 'input-number', 'select'])
    expect(document.head.textContent.match(`--ant-${name}-active-border-color:(#\\w+)`)?.[1], name).toBe(light.service)
})
