/** Demo history: saved, pinned and published analyses, and API keys. */
import type { z } from 'zod'
import type { Analysis } from '#contract/data/analytics'
import { Question } from '#contract/data/question'
import { demoId } from '#modules/directory/organisations'
import { type Context, insert, sql } from '#platform'
import { addYears, dayOf } from '#rules'
import { markForRebuild } from '../store/changes.ts'

type Example = [title: string, audience: Analysis['audience'], question: z.input<typeof Question>]

const partyExamples: Example[] = [
  [
    '各地35岁及以下党员',
    'SUBORDINATES',
    { subject: 'members', metrics: ['young'], dimensions: ['unit'], compare: ['lastYear'], display: 'MAP' },
  ],
  [
    '主题党日月度趋势',
    'API',
    { subject: 'meetings', metrics: ['themeDays'], dimensions: ['month'], period: 'LAST_12_MONTHS', display: 'LINE' },
  ],
  ['党员学历结构', 'PUBLIC', { subject: 'members', metrics: ['members'], dimensions: ['education'], display: 'PIE' }],
  ['各领域党支部数', 'PUBLIC', { subject: 'organisations', metrics: ['branches'], dimensions: ['sector'], display: 'BAR' }],
]
const agencyExamples: Example[] = [
  [
    '便民服务月度办件量',
    'PUBLIC',
    { subject: 'services', metrics: ['opened', 'closed'], dimensions: ['month'], period: 'LAST_12_MONTHS', display: 'LINE' },
  ],
  [
    '随手拍问题类别',
    'API',
    { subject: 'reports', metrics: ['received'], dimensions: ['category'], period: 'LAST_12_MONTHS', display: 'BAR' },
  ],
]

export async function seedHistory(ctx: Context): Promise<void> {
  // The other modules wrote their history without events.
  await markForRebuild(ctx)
  const publishers = await ctx.query(sql<{ nodeId: string; accountId: string; postId: string; name: string; role: string; isTop: boolean }>`
    select distinct on (p.node_id) p.node_id, p.account_id, p.id as post_id, a.name, p.role,
      exists (select from organisations.organisation o where o.id = p.node_id and o.parent_id is null) as is_top
    from identity.demo_person d join platform.account a on a.name = d.name join platform.post p on p.account_id = a.id
    where p.role in ('ORG_DEPARTMENT', 'AGENCY_HEAD') order by p.node_id, a.name`)
  for (const { nodeId, accountId, postId, name: authorName, role, isTop } of publishers) {
    const validUntil = addYears(dayOf(ctx.now), 1)
    const keyId = demoId('api key', nodeId)
    // Nobody knows a key with this hash.
    await ctx.query(
      insert('analytics.api_key', {
        id: keyId,
        nodeId,
        name: '政务数据共享交换平台',
        keyHash: Buffer.from(keyId),
        validUntil,
        createdBy: authorName,
      }),
    )
    for (const [title, audience, question] of role === 'AGENCY_HEAD' ? agencyExamples : isTop ? partyExamples : []) {
      const id = demoId('analysis', `${nodeId} ${title}`)
      await ctx.query(
        insert('analytics.analysis', {
          id,
          nodeId,
          accountId,
          authorName,
          title,
          audience,
          question: Question.parse(question),
          savedAt: ctx.now,
        }),
      )
      const pins = [{ target: 'SCREEN', ownerId: nodeId }, ...(audience === 'PUBLIC' ? [] : [{ target: 'DASHBOARD', ownerId: postId }])]
      await ctx.query(
        insert(
          'analytics.pin',
          pins.map((pin) => ({ ...pin, analysisId: id, pinnedAt: ctx.now })),
        ),
      )
    }
  }
}
