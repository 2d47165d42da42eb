/** The application wizard asks only for what the form cannot fill in. */
import { screen } from '@testing-library/dom'
import { expect, onTestFinished, test } from 'vitest'
import { navigate } from 'wouter/use-browser-location'
import { closeDrafts, loadDraft, openDrafts, saveDraft } from '../../../shared/offline/drafts.ts'
import mobile from '../../../shared/i18n/zh/mobile.json'
import { fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { features } from '../../features.ts'
import { Mobile } from '../../Mobile.tsx'
import { registerMenus } from '../../ui/menu.ts'

registerMenus(features)
const { render, signInApi } = setUpPages(<Mobile />, { mobile })

test('a wish takes four screens, with the contact details on one', async () => {
  await render('/services/wish/apply', '盘文亮')
  await screen.findByText('第 1/4 步')
  await fill('所在村（社区）', '金水河')
  await press(/^金水河/)
  await press('下一步')
  await fill('心愿内容', '想要一盏台灯')
  await press('下一步')
  expect((await screen.findByLabelText<HTMLInputElement>('联系人')).value).toBe('盘文亮')
  await press('下一步')
  await expect.poll(() => screen.getByLabelText('联系电话').getAttribute('aria-invalid')).toBe('true')
  await fill('联系电话', '19800000001')
  await press('下一步')
  await screen.findByText('第 4/4 步')
  await press('修改联系电话')
  await fill('联系电话', '19800000002')
  await press('下一步')
  await screen.findByText('19800000002')
  await press('提交')
  await screen.findByRole('heading', { name: '待审核' })
})

test('a prefilled village is skipped, shown by name, and can be changed', async () => {
  await render('/services/disability-subsidy/apply?area=532530102201', '盘文亮')
  await screen.findByLabelText('身份证号')
  await screen.findByText(/^第 1\//)
  expect(textsOf('[role=note]')).toHaveLength(1)
  await expect.poll(() => textsOf('.facts dd').join()).toContain('金水河村')
  await press('修改住址')
  await screen.findByText('居住地')
  await press('下一步')
  await screen.findByLabelText('身份证号')

  // A county is too broad, so the form still asks.
  navigate('/services/senior-card/apply?area=532530000000')
  await screen.findByText('请选择村或乡镇。')
})

test('a draft that another tab has sent is refused once, and can then be sent as a new application', async () => {
  const { accountId } = await signInApi('盘文亮', 'MEMBER')
  await render('/services/wish/apply', '盘文亮')
  await screen.findByText('第 1/4 步')
  await openDrafts(accountId, { drafts: async () => new Map(), keepDraft: async () => {} })
  onTestFinished(closeDrafts)
  await fill('所在村（社区）', '金水河')
  await press(/^金水河/)
  await press('下一步')
  await fill('心愿内容', '想要一个书包')
  await press('下一步')
  await fill('联系电话', '19800000001')
  await press('下一步')
  const sent = loadDraft(accountId, 'case.wish') as { answers: object }
  await press('提交')
  await screen.findByRole('heading', { name: '待审核' })
  const firstCase = location.pathname

  saveDraft(accountId, 'case.wish', { ...sent, answers: { ...sent.answers, what: '想要一双雨鞋' } })
  navigate('/services/wish/apply?q=check')
  await press('提交')
  await screen.findByText(/该记录此前已保存/)
  await press('提交')
  await screen.findByRole('heading', { name: '待审核' })
  expect(location.pathname).not.toBe(firstCase)
})

test('applying in person clears the numbers of another applicant', async () => {
  await render('/services/disability-subsidy/apply?area=532530102201', '盘文亮')
  await fill('姓名', '李老爹')
  await fill('身份证号', '532530194001010016')
  await press('本人办理')
  expect(screen.getByLabelText<HTMLInputElement>('姓名').value).toBe('盘文亮')
  expect(screen.getByLabelText<HTMLInputElement>('身份证号').value).toBe('')
})
