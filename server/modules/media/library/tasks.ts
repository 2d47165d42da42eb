/** Reminds editors of failed transcodings and of files in use whose licence ends soon or has ended. */
import { holds } from '#contract/roles'
import { sql, type TaskSource } from '#platform'
import { addDays, dayOf } from '#rules'
import type { AssetRecord } from './access.ts'

const licenceWarningDays = 30

export const libraryTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'edit:content', true)) return []
  const today = dayOf(ctx.now)
  const assets = await ctx.query(sql<Pick<AssetRecord, 'id' | 'title' | 'state' | 'licenceEndsOn'>>`
    select id, title, state, licence_ends_on from library.asset a
    where organisation_id = ${post.node.id} and (
      (state = 'FAILED' and coalesce(created_by, ${ctx.account.id}) = ${ctx.account.id})
      or (licence_ends_on <= ${addDays(today, licenceWarningDays)} and exists (select from library.hold where asset_id = a.id)))
    order by created_at desc limit 20`)
  return assets.map(({ id, title, state, licenceEndsOn }) => ({
    key: `library ${id}`,
    act: { zh: '查看', en: 'View' },
    href: `/console/media?asset=${id}`,
    postId: post.id,
    since: null,
    ...(state === 'FAILED'
      ? {
          kind: 'library.failed',
          title: { zh: `“${title}”转码失败`, en: `Transcoding of “${title}” failed` },
          note: { zh: '请查看原因后重试，或删除后重新上传。', en: 'See the reason, then retry, or delete it and upload it again.' },
          due: null,
        }
      : {
          kind: 'library.licence',
          title:
            (licenceEndsOn ?? today) < today
              ? { zh: `“${title}”授权已到期`, en: `The licence of “${title}” has ended` }
              : { zh: `“${title}”授权即将到期`, en: `The licence of “${title}” ends soon` },
          note: {
            zh: '到期后自动停止播放。请办理续期，或从课程、资讯和展览中移除。',
            en: 'Playback stops when it ends. Renew it, or remove the file wherever it is used.',
          },
          due: licenceEndsOn,
        }),
  }))
}
