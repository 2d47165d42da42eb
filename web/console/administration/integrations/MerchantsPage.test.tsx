import { fireEvent, screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { listMerchants } from '#contract/administration/payments'
import { me } from '#contract/portal/identity'
import { call } from '../../../shared/client.ts'
import texts from '../../../shared/i18n/zh/console.json'
import { click, fill, press, setUpPages } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render } = setUpPages(<Console />, { console: texts })

test('a merchant with another AppID has a warning until its AppSecret is saved, and H5 payment can be turned on', async () => {
  await render('/console/payments', '王海燕')
  await fill('关联的 AppID', 'wxcounty')
  // The demo's merchant has H5 payment, so the first save turns it off.
  await click(screen.getByLabelText('H5 支付（手机浏览器）'))
  await press('保存设置')
  await screen.findByText(/无法在微信内直接支付/)
  await screen.findByText(/设置已保存/)
  await fill('AppSecret（选填）', 'secret')
  await click(screen.getByLabelText('H5 支付（手机浏览器）'))
  // Without layout, the button's loading icon stays in its name.
  fireEvent.submit(screen.getByText('保存设置').closest('form') as HTMLFormElement)
  await expect.poll(() => screen.queryByText(/无法在微信内直接支付/)).toBeNull()
  const { posts } = await call(me, {})
  expect(await call(listMerchants, { params: { organisationId: posts[0]?.organisationId ?? '' } })).toMatchObject({
    items: [{ h5Enabled: true }],
    idsWithAppSecret: ['1600000001'],
  })
})
