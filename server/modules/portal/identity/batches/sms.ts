/** Sends each new holder one text message, between 08:00 and 20:00 Asia/Shanghai. */
import type { Role } from '#contract/roles'
import { smsContent } from '#contract/administration/smsTemplates'
import { type Job, isOutsideQuietHours, type Services, sql, forEachInSavepoint } from '#platform'
import { roleNameAt } from '../posts.ts'

export const smsJobName = 'identity.sendPostMessages'

const holdersPerRun = 50
const messageTtlSeconds = 86_400

export const smsJob = ({ hierarchy, outgoing, secrets }: Services): Job => ({
  name: smsJobName,
  // 08:00 in Asia/Shanghai, for batches approved at night.
  cron: '0 0 * * *',
  async work(ctx) {
    if (!isOutsideQuietHours(ctx.now)) return undefined
    const rows = await ctx.query(sql<{ id: string; phoneSealed: Buffer; role: Role; nodeId: string }>`
      with sent as (
        update identity.post_proposal set sms_due = false where sms_due and account_id in (
          select distinct account_id from identity.post_proposal where sms_due order by account_id limit ${holdersPerRun})
        returning account_id, role, node_id, position)
      select distinct on (a.id) a.id, a.phone_sealed, sent.role, sent.node_id
      from sent join platform.account a on a.id = sent.account_id order by a.id, sent.position`)
    const nodes = await hierarchy.findAll(ctx, new Set(rows.map(({ nodeId }) => nodeId)))
    // Without an SMS provider, only the in-app notification is sent. A message weeks later would confuse the holder.
    const recipients = (await outgoing.canSend(ctx)) ? rows : []
    await forEachInSavepoint(ctx, recipients, async (part, { phoneSealed, role, nodeId }) => {
      const node = nodes.get(nodeId)
      if (node === undefined) return
      const text = `您已被授予${node.name}的${roleNameAt(role, node).zh}岗位，请用本手机号登录。`
      await outgoing.write(part, smsJobName, secrets.open(phoneSealed), smsContent('POST_GRANTED', {}, { text }), messageTtlSeconds)
    })
    return rows.length === holdersPerRun ? 'again' : undefined
  },
})
