/** Tells the participants of an announced session that it will not be held, because its unit has ended or has a new superior. */
import { type Context, type NodeChange, nodeReference, notifyAll, type Reference, Scope, sql } from '#platform'
import { type Assessment, isVoid } from '../read.ts'
import { myAssessmentsPath } from './pool.ts'
import { activeSeats, formatSessionTime, listOfficeAccounts, listUnitAccounts, queryUnitSessions } from './units.ts'
import { removeMovedMembers } from '../departures.ts'

async function notifyParticipants(ctx: Context, { from }: NodeChange): Promise<void> {
  const isUpcoming = sql`s.starts_at > ${ctx.now}::timestamptz - interval '1 day'`
  for (const session of await queryUnitSessions(ctx, sql`${new Scope(from.path).covers(sql`s.path`)} and ${isUpcoming} and ${isVoid}`)) {
    const { county, id, assessmentId, unitId, unitName, startsAt } = session
    const assessment = await ctx.get(
      sql<Assessment>`select * from assessments.assessment where county = ${county} and id = ${assessmentId}`,
    )
    const experts = activeSeats(session).map(({ accountId }) => accountId)
    const time = formatSessionTime(startsAt ?? '')
    await notifyAll(
      ctx,
      [...new Set([...experts, ...(await listUnitAccounts(ctx, unitId)), ...(await listOfficeAccounts(ctx, assessment))])],
      {
        kind: 'assessments.reminder',
        title: { zh: `${unitName}的考核不再举行`, en: `The session of ${unitName} will not be held` },
        body: {
          zh: `该单位已撤销、合并或改隶，原定${time.zh}的场次取消。`,
          en: `The unit was dissolved, merged or moved, so its session at ${time.en} is cancelled.`,
        },
        because: { zh: '您参加或组织本场考核。', en: 'You take part in this session, or organise it.' },
        href: myAssessmentsPath,
        once: `assessments.void:${id}`,
      },
    )
  }
}

export const sessionUnitReference: Reference = nodeReference(
  {
    on: ['moved', 'merged', 'dissolved'],
    policy: 'end',
    isLive: () => sql`t.state = 'WAITING'`,
    what: { zh: '场尚未开始的考核', en: 'assessment sessions that have not begun' },
    run: notifyParticipants,
    undo: {
      policy: 'keep',
      warning: {
        zh: '已通知取消的考核场次，请重新通知参加人员。',
        en: 'Tell the participants again of the assessment sessions that were called off.',
      },
    },
  },
  { on: ['moved'], policy: 'end', run: (ctx, { from }) => removeMovedMembers(ctx, from) },
)
