/** The demo: three announced broadcasts, and a past one whose replay is a film of the media library. */
import { demoId } from '#modules/directory/organisations'
import { holdAssets } from '#modules/media/library'
import { type Context, insert } from '#platform'
import { addDays, dayOf, momentOn } from '#rules'

const broadcasts = [
  {
    area: '530000000000',
    days: 5,
    audience: 'MEMBERS',
    title: '支部书记讲堂：怎样开好组织生活会',
    speaker: '省委党校 陈立群',
    announcement: '讲解会前谈心谈话、会上批评与自我批评、会后整改的做法。各支部可组织集中收看，记为一次党课。',
  },
  {
    area: '532500000000',
    days: 9,
    audience: 'PUBLIC',
    title: '乡村振兴大讲堂：茶园冬春管护',
    speaker: '州农科院 李春芳',
    announcement: '农技专家讲解修剪、施肥和病虫害防治，欢迎茶农收看。',
  },
  {
    area: '532530000000',
    days: 3,
    audience: 'PUBLIC',
    title: '医保政策问答：参保缴费和异地就医',
    speaker: '县医保局 赵文静',
    announcement: '解答居民医保缴费、门诊报销和异地就医备案的常见问题。',
  },
  {
    area: '530000000000',
    days: -6,
    audience: 'PUBLIC',
    title: '防灾公开课：山洪来了怎么办',
    speaker: '省应急厅 和志明',
    announcement: '认准山洪前兆，记住转移路线。',
    replayAssetId: demoId('asset', 'flood'),
  },
]

/** Inserts the rows directly, because `saveBroadcast` accepts no past time and would notify every demo user. */
export async function seed(ctx: Context): Promise<void> {
  for (const { area, days, replayAssetId, ...content } of broadcasts) {
    const [id, day] = [demoId('broadcast', content.title), addDays(dayOf(ctx.now), days)]
    const times = { startsAt: new Date(momentOn(day, '19:30')), endsAt: new Date(momentOn(day, '20:30')) }
    const state = days < 0 ? 'ENDED' : 'SCHEDULED'
    await ctx.query(insert('live.broadcast', { id, organisationId: demoId('committee', area), ...content, ...times, state, replayAssetId }))
    if (replayAssetId !== undefined) await holdAssets(ctx, id, [replayAssetId], 'replay')
  }
}
