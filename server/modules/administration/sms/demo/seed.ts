/** The demo's provider and two days of its log. The demo never connects to it. */
import { demoId } from '#modules/directory/organisations'
import { type Context, type Services, sql } from '#platform'
import { recordTry } from '../log.ts'
import type { Result } from '../providers/provider.ts'
import { storeSettings } from '../settings.ts'

const templates = ['CODE', 'DIGEST', 'CODE', 'CASE_CLOSED', 'DIGEST', 'REPORT_RECEIVED', 'CODE', 'POST_GRANTED']
const failures: Record<number, Result> = {
  4: { reason: 'number', code: 'isv.MOBILE_NUMBER_ILLEGAL' },
  10: { reason: 'rateLimit', code: 'isv.BUSINESS_LIMIT_CONTROL' },
  17: { reason: 'noAnswer' },
}
const count = 24

export async function seed(ctx: Context, services: Services): Promise<void> {
  const ago = (steps: number) => new Date(ctx.now.getTime() - steps * 97 * 60_000)
  const templateIds = Object.fromEntries([...new Set(templates)].map((template, n) => [template, `SMS_48210${n}735`]))
  const account = { account: 'DEMO-ACCESS-KEY', secret: 'demo', customer: '', region: '', certificateSha256: '' }
  await storeSettings(
    ctx,
    services,
    { ...account, provider: 'ALIYUN', endpoint: 'https://sms.invalid', signature: '一公里', templateIds },
    ago(count + 1),
  )
  for (let n = 0; n < count; n += 1) {
    const message = {
      id: demoId('sms', String(n)),
      phone: `199${String(1 + ((n * 7) % 19)).padStart(8, '0')}`,
      template: n === count - 1 ? 'TEST' : (templates[n % templates.length] ?? 'CODE'),
      result: failures[n] ?? { reason: 'accepted' as const, code: 'OK', id: `9006197469${36_498_440 + n * 7919}^0` },
    }
    await recordTry(ctx, services.secrets, { ...message, provider: 'ALIYUN' }, ago(n + 0.2))
  }
  await ctx.query(sql`update sms.message set delivery = 'DELIVERED' where delivery = 'PENDING' and at < ${ago(2)}`)
}
