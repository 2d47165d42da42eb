import { requestCode, signIn } from '#contract/portal/identity'
import { call, clearOfflineData } from '../client.ts'
import { deviceId, saveLocal } from '../device.ts'
import type { DemoTarget } from './targets.ts'

/**
 * Signs in as a demo user, deletes the previous user's offline data, and loads a page.
 * @param tour the place in a guided tour (tours/position.ts); null ends a running one
 * @throws Problem if the sign-in fails
 */
export async function openAsDemoUser({ phone, path, role }: DemoTarget, tour: string | null): Promise<void> {
  const { demoCode = '' } = await call(requestCode, { body: { phone } })
  const { posts } = await call(signIn, { body: { phone, code: demoCode, deviceId: deviceId(), deviceName: 'Demo' } })
  await clearOfflineData()
  // The console has no offline store, so it has not forgotten the phone app's account.
  saveLocal('account', null)
  saveLocal('post', posts.find((post) => post.role === role)?.id ?? null)
  saveLocal('tour', tour)
  location.assign(path)
}
