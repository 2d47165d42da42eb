/** The demo never connects to WeChat Pay, so these tests supply the answers of the two payment operations. */
import { screen } from '@testing-library/dom'
import { expect, onTestFinished, test, vi } from 'vitest'
import { navigate } from 'wouter/use-browser-location'
import mobile from '../../../shared/i18n/zh/mobile.json'
import { press, setUpPages, waitForLoaded } from '../../../test/renderPages.tsx'
import { features } from '../../features.ts'
import { Mobile } from '../../Mobile.tsx'
import { registerMenus } from '../../ui/menu.ts'
import { apiResponse } from '../../../test/apiResponse.ts'

registerMenus(features)
const { render } = setUpPages(<Mobile />, { mobile })

const browser = 'Mozilla/5.0 (Linux; Android 14) Chrome/126.0 Mobile Safari/537.36'
const wechat = `${browser} MicroMessenger/8.0.50`
const pending = { state: 'PENDING', fen: 1000, payee: '镇党委' }
const refusal = (code: string, detail: string) => Response.json({ code, status: 409, title: detail, detail, fields: [] }, { status: 409 })

/** Opens an order's page. @param answers to the calls of `payments.start`, in order @returns the bodies of those calls, and the order's state */
async function openOrder(userAgent: string, query: string, ...answers: object[]) {
  await render('/dues', '盘文亮')
  await waitForLoaded()
  const agent = vi.spyOn(navigator, 'userAgent', 'get').mockReturnValue(userAgent)
  onTestFinished(() => agent.mockRestore())
  const [server, order] = [fetch, { state: 'PENDING', requests: [] as unknown[] }]
  vi.stubGlobal('fetch', (path: string, init: RequestInit) => {
    if (path.endsWith('/wechat-pay/check')) return Promise.resolve(apiResponse({ state: order.state, fen: 1000 }))
    if (!path.endsWith('/wechat-pay')) return server(path, init)
    order.requests.push(JSON.parse(init.body as string))
    const answer = answers.shift()
    return Promise.resolve(answer instanceof Response ? answer : apiResponse({ ...pending, ...answer }))
  })
  navigate(`/dues/wechat-pay/${crypto.randomUUID()}${query}`)
  return order
}

test('a phone’s browser gets an H5 link that sends the site as its referrer', async () => {
  const { requests } = await openOrder(browser, '', { h5Url: 'https://pay.example/h5' })
  const link = await screen.findByRole('link', { name: '打开微信支付' })
  expect([requests, link.getAttribute('href'), link.getAttribute('referrerpolicy')]).toEqual([
    [{ method: 'H5' }],
    'https://pay.example/h5',
    'origin',
  ])
})

test('on the return from an H5 payment, the page waits for the result and places no order', async () => {
  const order = await openOrder(browser, '?returned')
  await screen.findByRole('button', { name: '继续支付' })
  order.state = 'PAID'
  await screen.findByRole('link', { name: '查看收据' })
  expect(order.requests).toEqual([])
})

test('a method that the payee lacks shows the reason and a QR code with advice, and does not ask to link WeChat', async () => {
  const byCode = { codeUrl: 'weixin://code', onePhoneAdvice: { zh: '请向支部交纳。', en: 'Pay at your branch.' } }
  const { requests } = await openOrder(wechat, '', refusal('METHOD_UNAVAILABLE', '尚未开通微信内支付。'), byCode)
  await screen.findByText('尚未开通微信内支付。')
  expect(screen.queryByText('绑定微信')).toBeNull()
  await press('扫码支付')
  await screen.findByText('请向支部交纳。')
  expect(requests).toEqual([{ method: 'JSAPI' }, { method: 'NATIVE' }])
})

test('inside WeChat, a returned code is sent once, and a retry goes to the authorization again', async () => {
  const replace = vi.spyOn(location, 'replace').mockReturnValue()
  onTestFinished(() => replace.mockRestore())
  const answers = [refusal('AUTHORIZATION_REFUSED', '微信授权已失效。'), { authorizeUrl: '/authorize' }]
  const { requests } = await openOrder(wechat, '?code=c1&state=s1', ...answers)
  await screen.findByText('微信授权已失效。')
  expect(location.search).toBe('')
  await press('重试')
  await expect.poll(() => replace.mock.calls).toEqual([['/authorize']])
  expect(requests).toEqual([{ method: 'JSAPI', authorization: { code: 'c1', state: 's1' } }, { method: 'JSAPI' }])
})
