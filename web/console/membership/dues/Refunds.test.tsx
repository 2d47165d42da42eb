import { fireEvent, screen } from '@testing-library/dom'
import { expect, test, vi } from 'vitest'
import { checkPayment, startPayment } from '#contract/administration/payments'
import { getMyDues, putMyOrder } from '#contract/membership/dues'
import { demoId } from '#modules/directory/organisations'
import { formatFenAsYuan } from '#rules'
import { addDuesEntry, appointDuesClerks, assessDues, collectDues } from '../../../../server/test/drivers/dues.ts'
import texts from '../../../shared/i18n/zh/console.json'
import { click, fill, setUpPages } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'
import { pathTo } from '../../ui/urls.ts'
import { apiResponse } from '../../../test/apiResponse.ts'

registerFeatures(features)
const { render, refetch, signInApi } = setUpPages(<Console />, { console: texts })

/** Pays a member's first unpaid month with the demo's merchant. @returns the payment's number and its amount in 分 */
async function payDues(): Promise<{ transactionId: string; fen: number }> {
  const member = await signInApi('盘文亮', 'MEMBER')
  const [secretary, branch] = [await signInApi('李阿普', 'BRANCH_SECRETARY'), { id: demoId('branch', '隔界村'), county: '532530' }]
  await appointDuesClerks(secretary, branch)
  await assessDues(secretary, branch, member.memberId, { fen: 200_000 })
  const { month = '', due = 0, paid = 0 } = (await member.call(getMyDues)).account?.months.find((each) => each.paid < each.due) ?? {}
  const [params, fen] = [{ orderId: crypto.randomUUID() }, due - paid]
  await member.call(putMyOrder, { params, body: { provider: 'wechat', until: month, fen } })
  await member.call(startPayment, { params, body: { method: 'NATIVE' } })
  await vi.waitUntil(async () => (await member.call(checkPayment, { params })).state === 'PAID', { timeout: 60_000, interval: 1000 })
  const note = (await member.call(getMyDues)).account?.entries.find(({ id }) => id === params.orderId)?.note ?? ''
  return { transactionId: note.replace('微信支付 ', ''), fen }
}

/** The simulated DOM does not understand the amount field's Unicode pattern, so a click would not submit. */
const submit = (label = '核对交易') => fireEvent.submit(screen.getByText(label).closest('form') as HTMLFormElement)

/** Node's own FormData cannot read a form. */
class FormValues extends Map<string, string> {
  constructor(form: HTMLFormElement) {
    super([...form.querySelectorAll('input')].map(({ name, value }) => [name, value]))
  }
}

test('a committee’s clerk refunds a payment by its number, after a wrong amount was refused and the payer was named', async () => {
  const { transactionId, fen } = await payDues()
  await render(`/console${pathTo(demoId('committee', '532530102000'), 'dues')}?part=reconcile`, '周丽萍')
  vi.stubGlobal('FormData', FormValues)
  await click(await screen.findByText('申请退款'))
  await fill('微信支付单号', transactionId)
  await fill('交纳金额（元）', formatFenAsYuan(fen + 1))
  await fill('退款原因', '重复交纳')
  submit()
  await screen.findByText(/只能全额退款/)
  await fill('交纳金额（元）', formatFenAsYuan(fen))
  submit()
  await click(await screen.findByText('返回修改'))
  expect(await screen.findByDisplayValue(transactionId)).toBe(document.activeElement)
  submit()
  await screen.findByText(/退给 盘文亮（.*隔界村/)
  submit('确认退款')
  expect((await screen.findByText('周丽萍申请：重复交纳')).parentElement?.textContent).toMatch(new RegExp(`^退款中.*${transactionId}`))

  await expect.poll(() => screen.queryByText('确认退款')).toBeNull()
  await click(screen.getByText('申请退款'))
  await fill('微信支付单号', transactionId)
  await fill('交纳金额（元）', formatFenAsYuan(fen))
  await fill('退款原因', '再次申请')
  submit()
  await screen.findByText('确认退款')
  submit('确认退款')
  await screen.findByText(/不会重复退款/)
})

test('a branch’s clerk sees what counting an old reversal in its payment’s year changes, and submits it', async () => {
  const [secretary, branch] = [await signInApi('李阿普', 'BRANCH_SECRETARY'), { id: demoId('branch', '隔界村'), county: '532530' }]
  await appointDuesClerks(secretary, branch)
  await assessDues(secretary, branch, secretary.memberId, { fen: 200_000, reason: '收入变化' })
  const [payment] = await collectDues(secretary, branch, [secretary.memberId])
  const { id, number, name } = await addDuesEntry(secretary, branch, { kind: 'REVERSAL', entryId: payment?.entryId ?? '', note: '记错人' })
  await render(`/console${pathTo(branch.id, 'dues')}?part=money`, '李阿普')
  // Only an earlier release could store such a reversal, so the test adds it to the server's answer.
  const lateReversals = [{ id, number, name, fen: -1000, on: '2026-01-10', paidOn: '2025-12-20' }]
  const [realFetch, statuses] = [fetch, [] as number[]]
  vi.stubGlobal('FormData', FormValues)
  vi.stubGlobal('fetch', async (...request: Parameters<typeof fetch>) => {
    const response = await realFetch(...request)
    if (response.url.endsWith(`${id}/counted-day`)) statuses.push(response.status)
    return response.url.endsWith('/dues') ? apiResponse({ ...((await response.json()) as object), lateReversals }) : response
  })
  await screen.findByText('近期明细')
  await refetch()
  await click(await screen.findByText(/2025年12月20日交纳的10.00/))
  await screen.findByText(/2025年的党费收入减少10.00.*2026年增加10.00/)
  submit('计入2025年')
  await expect.poll(() => statuses).toEqual([200])
})
