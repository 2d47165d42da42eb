/** SMS 短信: provider settings, test messages and the delivery log. */
import { messageProviders, smsDeliveries, smsOutcomes } from '#contract/administration/sms'
import { smsTemplates } from '#contract/administration/smsTemplates'
import { isTopAdministrator } from '#modules/directory/organisations'
import { lazySeed, type Context, type Module, type TaskSource } from '#platform'
import { dayOf } from '#rules'
import { deleteOldEntries, findFault, findLastTest } from './log.ts'
import { routes } from './routes.ts'
import { findSettings, type Keys } from './settings.ts'

export { createSmsGateway } from './gateway.ts'
export { findFault, recordTry } from './log.ts'
export { explain, outcomeOf, type Reason } from './reasons.ts'
export { announceSettingsChange } from './settings.ts'

/** Returns the SMS status for the set-up checklist. Call it in a post at the top organisation or in a job: only these can read the log. */
export async function getSmsStatus(ctx: Context, keys: Keys): Promise<{ configured: boolean; lastTestAccepted: boolean }> {
  const configured = (await findSettings(ctx, keys)) !== undefined
  return { configured, lastTestAccepted: configured && (await findLastTest(ctx, keys.secrets))?.outcome === 'ACCEPTED' }
}

const tasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !isTopAdministrator(post)) return []
  const fault = await findFault(ctx)
  if (fault === undefined) return []
  return [
    {
      key: 'sms fault',
      kind: 'sms.fault',
      title: { zh: '短信发送异常', en: 'Text messages are failing' },
      note: fault.explanation,
      act: { zh: '检查设置', en: 'Check the settings' },
      href: '/console/sms',
      postId: post.id,
      since: dayOf(new Date(fault.at)),
      due: null,
      grave: { zh: '用户可能收不到验证码', en: 'Sign-in codes may not arrive' },
    },
  ]
}

export const sms: Module = {
  name: 'sms',
  tables: [
    { table: 'sms.setting', placement: 'local', open: 'encrypted; read before anybody has signed in', sealed: [{ column: 'sealed' }] },
    {
      table: 'sms.message',
      placement: 'local',
      values: { template: smsTemplates, provider: messageProviders, outcome: smsOutcomes, delivery: smsDeliveries },
      sealed: [{ column: 'phone_sealed', hash: { column: 'phone_hash', kind: 'sms phone' } }],
    },
    {
      table: 'sms.link',
      placement: 'local',
      open: 'encrypted; found by a keyed hash without signing in',
      sealed: [{ column: 'link_sealed' }],
    },
  ],
  handlers: routes,
  tasks,
  jobs: () => [deleteOldEntries],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
