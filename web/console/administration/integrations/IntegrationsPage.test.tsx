import { fireEvent, screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import texts from '../../../shared/i18n/zh/console.json'
import { fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render } = setUpPages(<Console />, { console: texts })
const admin = '王海燕'

test('an administrator uploads a verification file, is told about a renamed copy, and removes the file', async () => {
  await render('/console/integrations?provider=WECOM', admin)
  await screen.findByText('暂无校验文件')
  const upload = (name: string) =>
    fireEvent.change(document.querySelector('input[type=file]') ?? document.body, { target: { files: [new File(['a1B2c3'], name)] } })
  upload('WW_verify_a1B2c3 (1).txt')
  await screen.findByText(/请改回 WW_verify_a1B2c3\.txt/)
  upload('WW_verify_a1B2c3.txt')
  await screen.findByRole('link', { name: 'WW_verify_a1B2c3.txt' })
  expect(await (await fetch('/WW_verify_a1B2c3.txt')).text()).toBe('a1B2c3')
  await press('删除 WW_verify_a1B2c3.txt')
  await press(/^确\s?定$/)
  await screen.findByText('暂无校验文件')
})

test.each(['', '-5', '1.5', 'abc'])('the limit “%s” is refused, and does not turn the SMS fallback off', async (limit) => {
  await render('/console/integrations?provider=fallback', admin)
  await screen.findByText('今日已补发 0 条，上限 1000 条')
  await fill('每日上限（条）', limit)
  await press('保存设置')
  await expect.poll(() => document.querySelectorAll('input[aria-invalid="true"]').length).toBe(1)
  expect(textsOf('.ant-alert').join()).toContain('上限 1000 条')
})

test('an administrator sees and changes the daily limit of the SMS fallback', async () => {
  await render('/console/integrations?provider=fallback', admin)
  await screen.findByText('今日已补发 0 条，上限 1000 条')
  await fill('每日上限（条）', '200')
  await press('保存设置')
  await expect.poll(() => textsOf('.ant-alert').join()).toContain('今日已补发 0 条，上限 200 条')
})
