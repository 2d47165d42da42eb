/** A demo merchant for the committee of 隔界村, with a week of reconciled bills. The demo never connects to WeChat Pay. */
import { generateKeyPairSync } from 'node:crypto'
import { demoId, findNode } from '#modules/directory/organisations'
import { committeesAbove } from '#modules/membership/dues'
import { type Context, insert, type Services } from '#platform'
import { addDays, dayOf } from '#rules'
import { recordDifference } from '../booking.ts'
import { phoneDefaults, storeMerchant } from '../merchants.ts'

const merchantId = '1600000001'

export async function seed(ctx: Context, { secrets }: Services): Promise<void> {
  const branch = await findNode(ctx, demoId('branch', '隔界村'))
  const [committee] = branch === undefined ? [] : await committeesAbove(ctx, branch)
  if (committee === undefined) return
  const keys = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  })
  const daysAgo = (days: number) => addDays(dayOf(ctx.now), -days)
  await storeMerchant(ctx, secrets, {
    ...keys,
    ...phoneDefaults,
    h5Enabled: true,
    merchantId,
    committeeId: committee.id,
    enabled: true,
    createdOn: daysAgo(7),
    appId: 'wx00000000000demo1',
    serialNumber: '5157F09EFDC096DE15EBE81A47057A72DE000001',
    publicKeyId: 'PUB_KEY_ID_0116000000012026000001',
    apiKey: 'demo'.repeat(8),
    apiUrl: '',
  })
  const bills = [0, 1, 0, 0, 0, 0, 0].map((count, n) => ({ merchantId, day: daysAgo(n + 1), count, fen: count * 2000 }))
  await ctx.query(insert('payments.bill', bills))
  await recordDifference(ctx, merchantId, 'UNKNOWN_ORDER', { reference: '4200002583000000000000001726', fen: 2000, day: daysAgo(2) })
}
