/** Variations of the phone's stories that need no layout, colours or offline storage. */
import { fireEvent, screen, within } from '@testing-library/dom'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { navigate } from 'wouter/use-browser-location'
import { getProcedure } from '#contract/core/procedures'
import * as floating from '#contract/party-life/floating'
import { putFile } from '#contract/portal/files'
import { me } from '#contract/portal/identity'
import { putStandard } from '#contract/public-services/standards'
import { demoId } from '#modules/directory/organisations'
import type { CompiledCondition, Field } from '#procedures'
import { addDays, dayOf } from '#rules'
import { refreshBranding } from '../shared/branding.tsx'
import { call } from '../shared/client.ts'
import { toFieldDefinition } from '../shared/form/procedureField.ts'
import { refreshInstallation } from '../shared/installation.ts'
import mobile from '../shared/i18n/zh/mobile.json'
import { click, fill, press, setUpPages, textsOf, waitForLoaded } from '../test/renderPages.tsx'
import { features } from './features.ts'
import { Mobile } from './Mobile.tsx'
import { saveLastArea } from './public-services/reports/lastArea.ts'
import { registerMenus } from './ui/menu.ts'
import { apiResponse } from '../test/apiResponse.ts'

const [secretary, member] = ['李阿普', '盘文亮']

registerMenus(features)
const { render, refetch, signInApi } = setUpPages(<Mobile />, { mobile }, { dutyDue: true })

const findAlert = async () => (await screen.findByRole('alert')).textContent

describe('sign-in', () => {
  test('the feedback page shows the operator’s number before the sign-in', async () => {
    await render('/services/platform-feedback')
    await refreshBranding()
    expect((await screen.findByRole('link', { name: '0871-00000000' })).getAttribute('href')).toBe('tel:0871-00000000')
    await click(screen.getByRole('link', { name: '填写投诉建议' }))
    await screen.findByLabelText('手机号')
  })

  test('an invalid phone number shows a validation error', async () => {
    await render('/sign-in')
    await fill('手机号', '123')
    await press('获取验证码')
    expect(await findAlert()).toContain('11 位手机号')
  })

  test('a user who forgot the password can switch to a code, which clears the error', async () => {
    await render('/sign-in')
    await fill('手机号', '19900000001')
    await press('密码登录')
    await screen.findByText(/忘记密码/)
    await fill('密码', 'does not fit')
    await press('登录')
    await findAlert()
    await press('验证码登录')
    await press('获取验证码')
    await screen.findByText(/已自动填入/)
    expect(screen.queryAllByRole('alert')).toEqual([])
  })

  test('requesting a code offline shows a connection error', async () => {
    await render('/sign-in')
    await fill('手机号', '19900000001')
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')))
    await press('获取验证码')
    expect(await findAlert()).toContain('无法连接平台')
  })
})

describe('branch duties', () => {
  async function listDuties() {
    await waitForLoaded()
    const onHomePage = textsOf('.branch-progress')
    navigate('/tasks')
    await screen.findByRole('heading', { level: 1, name: '待办事项' })
    await waitForLoaded()
    return [...onHomePage, ...textsOf('.duty-card')]
  }

  test('are hidden from a member', async () => {
    await render('/', member)
    expect(await listDuties()).toEqual([])
  })

  test('are hidden from a secretary who switches to the member post', async () => {
    await render('/tasks', secretary)
    await expect.poll(() => textsOf('.duty-card')).not.toEqual([])
    await click(within(screen.getByRole('navigation', { name: '主导航' })).getByRole('link', { name: /首页/ }))
    await expect.poll(() => textsOf('.branch-progress')).not.toEqual([])
    const { value } = screen.getByRole<HTMLOptionElement>('option', { name: '党员 · 隔界村党支部' })
    fireEvent.change(screen.getByRole('combobox'), { target: { value } })
    expect(await listDuties()).toEqual([])
  })
})

test('an empty month says that it has no gatherings', async () => {
  await render('/meetings', member)
  for (let month = 0; month < 4; month += 1) await press('下个月')
  await expect.poll(() => textsOf('[data-state=empty]').join()).toContain('本月暂无会议')
})

test.each([
  ['/me/phone', /联系支部书记.*激活码/],
  ['/me/password', /密码至少 10 位/],
])('without SMS, %s offers no SMS code', async (path, text) => {
  await render(path, member)
  // The demo always has SMS.
  const demoFetch = fetch
  vi.stubGlobal('fetch', async (url: string, init?: RequestInit) => {
    const response = await demoFetch(url, init)
    return url === '/api/me' ? apiResponse({ ...((await response.json()) as object), withoutSms: true, hasPassword: true }) : response
  })
  await waitForLoaded()
  await refetch()
  expect(document.body.textContent).toMatch(text)
  expect(document.body.textContent).not.toContain('验证码')
})

test('a transfer to another province does not offer the installation’s own', async () => {
  await render('/me', member)
  await refreshInstallation()
  const { forms } = await call(getProcedure, { params: { code: 'transfer' } })
  const offered = JSON.stringify(toFieldDefinition(forms['ask']?.['province'] as Field<CompiledCondition>, dayOf(new Date())))
  expect(offered).toContain('陕西省')
  expect(offered).not.toContain('云南省')
})

describe('concurrent edits', () => {
  const organisationId = demoId('branch', '隔界村')
  const tomorrow = addDays(dayOf(new Date()), 1)

  test('the floating registration form does not overwrite a concurrent change', async () => {
    const [owner, branch] = [await signInApi(member, 'MEMBER'), await signInApi(secretary, 'BRANCH_SECRETARY')]
    const params = { organisationId, registrationId: crypto.randomUUID() }
    const going = { reason: 'WORK' as const, destination: { areaCode: '440000000000', fixed: false }, outOn: tomorrow }
    await owner.call(floating.registerMyself, { params: { registrationId: params.registrationId }, body: going })
    await render('/floating', member)
    await press('修改登记')
    await fill(/预计返回日期/, addDays(tomorrow, 30))
    await branch.call(floating.putRegistration, { params, body: { ...going, memberId: owner.memberId, note: '每周通话', version: 1 } })
    await refetch()
    await press('保存修改')
    await expect.poll(() => textsOf('[role=alert]').join()).toContain('已被他人修改')
    expect(await branch.call(floating.getRegistration, { params })).toMatchObject({ note: '每周通话', expectedBackOn: null })
  })
})

test('an unused upload is deleted after a confirmation', async () => {
  const upload = { params: { fileId: crypto.randomUUID() }, query: { name: '旧通知.pdf' }, body: Buffer.from('%PDF-1.4\n%%EOF') }
  await (await signInApi(member, 'MEMBER')).call(putFile, upload)
  await render('/my-data/unused-files', member)
  await screen.findByRole('heading', { name: '旧通知.pdf' })
  await press('删除')
  await press('确认删除')
  expect(await screen.findByText('没有未使用的文件')).toBeDefined()
})

describe('the amount that a township has set', () => {
  const amount = /每人每月1000元（金水河镇标准/
  beforeAll(async () => {
    const head = await signInApi('马国栋', 'AGENCY_HEAD')
    const agencyId = (await head.call(me, {})).posts.find(({ role }) => role === 'AGENCY_HEAD')?.organisationId ?? ''
    const body = { areaCode: '532530102000', text: '每人每月1000元', source: '通知', from: '2026-01-01', until: null }
    for (const code of ['service.destitute-support', 'disability-subsidy'])
      await head.call(putStandard, { params: { agencyId, standardId: crypto.randomUUID() }, body: { ...body, code, kind: 'BENEFIT' } })
  })

  test.each([
    '/services/service.destitute-support',
    '/services/disability-subsidy',
    '/search?q=五保户一个月多少钱',
    '/items?q=五保户一个月多少钱',
  ])('reaches a visitor who has chosen one of its villages, at %s', async (path) => {
    await render('/items')
    saveLastArea({ code: '532530102201', name: '金水河村' })
    navigate(path)
    expect(await screen.findAllByText(amount)).not.toEqual([])
    if (path.startsWith('/services/')) await screen.findByRole('link', { name: /金水河镇.*服务中心/ })
  })

  test('reaches a member of one of its branches', async () => {
    await render('/services', member)
    await waitForLoaded()
    navigate('/services/service.destitute-support')
    expect(await screen.findAllByText(amount)).not.toEqual([])
  })
})

test('the roster finds a member by pinyin, and says when it finds none', async () => {
  await render('/members', '李阿普')
  await screen.findByText('白云芬')
  await fill('搜索姓名', 'panwenliang')
  await expect.poll(() => textsOf('.rows li span').join()).toMatch(/^盘文亮[^,]*$/)
  await fill('搜索姓名', '龘')
  await screen.findByText('未找到该党员')
})
