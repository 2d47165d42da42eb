import { requestCode, signIn } from '#contract/portal/identity'
import { call, clearOfflineData } from '../client.ts'
import { deviceId, saveLocal } from '../device.ts'

/** Signs in as a demo user, and deletes the previous user's offline data. @throws Problem if the sign-in fails */
export async function signInAsDemoUser(phone: string): Promise<void> {
  const { demoCode = '' } = await call(requestCode, { body: { phone } })
  await call(signIn, { body: { phone, code: demoCode, deviceId: deviceId(), deviceName: 'Demo' } })
  await clearOfflineData()
  // The console has no offline store, so it has not forgotten the phone app's account.
  saveLocal('account', null)
  saveLocal('post', null)
}
