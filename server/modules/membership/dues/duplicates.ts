/** What happens to dues when two records of one member are merged. The money stays in the ledger that received it. */
import { type MergeRule, sql } from '#platform'
import { formatMonthRange } from '#rules'
import { isValidRelief } from './voidedReliefs.ts'

const paidMonths = (memberId: string) => sql`
  select p.month from dues.entry e, jsonb_to_recordset(e.months) as p(month text, fen bigint) where e.member_id = ${memberId}
  group by 1 having sum(p.fen) > 0`

export const entryMergeRules: MergeRule[] = [
  {
    policy: 'follow',
    describe: (count) => ({
      zh: `并入${count}笔党费账目，支部收入不变。`,
      en: `Dues entries (${count}) are added. The branch’s income stays.`,
    }),
  },
  {
    policy: 'custom',
    phase: 'job',
    async describe(ctx, { keptId, duplicateId }) {
      const twice = await ctx.query(sql<{ month: string }>`(${paidMonths(keptId)}) intersect (${paidMonths(duplicateId)}) order by 1`)
      const months = twice.map(({ month }) => formatMonthRange(month))
      const effect = {
        zh: `两条记录都交过${months.map(({ zh }) => zh).join('、')}的党费：重复记账的请冲销；确实多交的，抵作以后的党费。`,
        en: `Both records have paid for ${months.map(({ en }) => en).join(', ')}. Reverse a payment that was booked twice; otherwise it counts as a credit.`,
      }
      return months.length === 0 ? [] : [effect]
    },
    // A reversal that was entered after the merge goes back with its payment.
    undo: (ctx, { keptId, duplicateId }) =>
      ctx.query(sql`
        update dues.entry r set member_id = e.member_id from dues.entry e
        where r.reverses = e.id and r.member_id = ${keptId} and e.member_id = ${duplicateId}`),
  },
]

/** The record that stays keeps its own amounts. It gets the duplicate's only for earlier months. */
export const assessmentMergeRule: MergeRule = {
  policy: 'follow',
  isSame: sql`(o.until_month is null) = (t.until_month is null) and o.from_month <= t.from_month
    and (o.until_month is null or ${isValidRelief('o')})`,
}

/** For 党费交至 of a letter or an import: the duplicate's applies only if the record that stays has none. */
export const paidUntilMergeRule: MergeRule = {
  policy: 'follow',
  isSame: sql`true`,
  loss: {
    isLost: sql`t.paid_until > coalesce(o.paid_until, '')`,
    warning: {
      zh: '另一条的“党费交至”月份更晚，但不会并入，其间的党费将显示为未交。确已交纳的，请改为保留另一条。',
      en: 'The other record is paid until a later month, which is not taken over. Keep that record if those months were paid.',
    },
  },
}
