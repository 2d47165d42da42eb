/** 待办事项 while its tasks are not loaded. The province's organiser has other content, so an empty section is hidden. */
import { expect, test, vi } from 'vitest'
import { placeOf } from '#contract/operation'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import texts from '../../shared/i18n/zh/console.json'
import { press, setUpPages, textsOf } from '../../test/renderPages.tsx'
import { Console } from '../Console.tsx'
import { features } from '../features.ts'
import { registerFeatures } from '../ui/navigation.ts'

// The simulated DOM cannot draw.
vi.mock('../../shared/chart/TrendChart.tsx', () => ({ TrendChart: () => null }))

registerFeatures(features)
const { render } = setUpPages(<Console />, { console: texts })

const section = '[aria-labelledby=turns]'

test('tasks that arrive late or fail to load do not read as no tasks', async () => {
  await render('/console', '王海燕')
  const send = fetch
  const [notified, refusal] = [Promise.withResolvers<void>(), Promise.withResolvers<Response>()]
  vi.stubGlobal('fetch', async (path: string, init: RequestInit) => {
    if (path.startsWith(placeOf(listMyTasks))) return refusal.promise
    const response = await send(path, init)
    if (path.startsWith(placeOf(listNotifications)) && path.includes('asking')) notified.resolve()
    return response
  })
  await notified.promise
  await expect.poll(() => textsOf('.key-figures').length).toBeGreaterThan(0)
  expect(textsOf(`${section} [data-state=loading]`)).toHaveLength(1)

  refusal.resolve(Response.json({ code: 'INTERNAL', title: '服务器出错' }, { status: 500 }))
  await expect.poll(() => textsOf(`${section} [role=alert]`)).toHaveLength(1)
  vi.stubGlobal('fetch', send)
  await press('重试')
  await expect.poll(() => textsOf(`${section} .to-do li`).length).toBeGreaterThan(0)
})
