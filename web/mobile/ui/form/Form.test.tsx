/** Drafts and focus in the phone's standard form. */
import { screen } from '@testing-library/dom'
import { expect, onTestFinished, test } from 'vitest'
import { navigate } from 'wouter/use-browser-location'
import { registerMyself } from '#contract/party-life/floating'
import mobile from '../../../shared/i18n/zh/mobile.json'
import { setSyncState, type SyncState } from '../../../shared/offline/syncState.ts'
import { fill, press, setUpPages } from '../../../test/renderPages.tsx'
import { features } from '../../features.ts'
import { Mobile } from '../../Mobile.tsx'
import { registerMenus } from '../menu.ts'

registerMenus(features)
const { render } = setUpPages(<Mobile />, { mobile })
const [member, label, question] = ['盘文亮', '向支部提问', '外出期间怎样交党费？']

const storedText = (): string => Object.values(sessionStorage).join()
const findQuestion = async (): Promise<string> => (await screen.findByLabelText<HTMLTextAreaElement>(label)).value

test('a draft survives leaving the page, and is deleted once it is sent', async () => {
  await render('/study/questions', member)
  await fill(label, question)
  navigate('/me')
  await screen.findByRole('button', { name: '退出登录' })
  navigate('/study/questions')
  expect(await findQuestion()).toBe(question)
  await press('提交问题')
  await screen.findByText(/已提交至支部/)
  expect(await findQuestion()).toBe('')
  expect(storedText()).not.toContain(question)
})

test('signing out deletes the drafts', async () => {
  await render('/study/questions', member)
  await fill(label, question)
  expect(storedText()).toContain(question)
  navigate('/me')
  await press('退出登录')
  await expect.poll(storedText).toBe('')
})

test('a user does not get the drafts of the tab’s previous user', async () => {
  await render('/study/questions', member)
  sessionStorage.setItem('yigongli.draft.owner', JSON.stringify(crypto.randomUUID()))
  sessionStorage.setItem('yigongli.draft.study.question.', JSON.stringify({ text: question }))
  expect(await findQuestion()).toBe('')
})

test('a rejected offline command focuses its invalid field once, and lets the user edit the others', async () => {
  const body = { reason: 'WORK', destination: { areaCode: '440000000000', fixed: false }, outOn: '2020-01-01' }
  const act = { id: 'command', operation: registerMyself.id, params: { registrationId: crypto.randomUUID() }, body }
  const problem = { code: 'INVALID', status: 422, title: { zh: '', en: '' }, fields: [{ path: 'body.outOn', message: '日期过早' }] }
  await render('/floating', member)
  const other = await screen.findByLabelText<HTMLInputElement>(/预计返回日期/)
  setSyncState({ told: [{ act, receipt: { outcome: 'REFUSED', problem } }] as unknown as SyncState['told'] })
  onTestFinished(() => setSyncState({ told: [] }))
  await expect.poll(() => document.activeElement?.getAttribute('aria-invalid')).toBe('true')
  other.focus()
  await fill(/预计返回日期/, '2030-01-01')
  expect(document.activeElement).toBe(other)
})
