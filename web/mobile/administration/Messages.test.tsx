import { screen } from '@testing-library/dom'
import { expect, test, vi } from 'vitest'
import mobile from '../../shared/i18n/zh/mobile.json'
import { click, setUpPages, textsOf, waitForLoaded } from '../../test/renderPages.tsx'
import { features } from '../features.ts'
import { Mobile } from '../Mobile.tsx'
import { registerMenus } from '../ui/menu.ts'
import { apiResponse } from '../../test/apiResponse.ts'

registerMenus(features)
const { render, refetch } = setUpPages(<Mobile />, { mobile })

test('a visitor whose text message has no link finds 短信查询 on the services page', async () => {
  await render('/services')
  await click(await screen.findByRole('link', { name: '短信查询' }))
  await screen.findByLabelText('收到短信的手机号')
  expect(location.pathname).toBe('/c')
})

test('a member whom WeChat refuses is asked to follow the account', async () => {
  await render('/me/linked-accounts', '盘文亮')
  await waitForLoaded()
  // The demo contacts no provider, so it has no refused link.
  const link = { provider: 'WECHAT', name: { zh: '微信', en: 'WeChat' }, linkedAt: '2026-01-05T00:00:00Z', notifies: true, isRefused: true }
  const serverFetch = fetch
  vi.stubGlobal('fetch', (path: string, init: RequestInit) =>
    path.includes('/me/linked-accounts') ? Promise.resolve(apiResponse({ items: [link] })) : serverFetch(path, init),
  )
  await refetch()
  await expect.poll(() => textsOf('.linked-accounts .bad').join()).toContain('请关注本平台的服务号')
})
