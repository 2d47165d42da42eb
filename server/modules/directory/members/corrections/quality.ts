/** Data quality rules for ledger entries that need a correction. */
import { type QualityRule, type RawBuilder, sql } from '#platform'
import { isOutOfOrderSql } from '../statusOrder.ts'

/** Builds a rule from a condition on entry `c` of member `m`. Its findings go to the branch that holds the record. */
const entryRule = (rule: Pick<QualityRule, 'key' | 'label' | 'remedy'>, isFaulty: RawBuilder<unknown>): QualityRule => ({
  ...rule,
  kind: 'CONTRADICTORY',
  listens: ['members.member.'],
  findings: (nodes) => sql`
    select m.organisation_id as node_id, c.id as record_id, m.name
    from members.member m join members.change c on c.county = m.county and c.member_id = m.id
    where (m.county, m.organisation_id) in (${nodes}) and ${isFaulty}`,
  link: (nodeId, changeId) => `/o/${nodeId}/members?changes=${changeId}`,
})

/** SQL: does the member's next entry that changes the same branch's roster meet the condition on `n`? */
const isFollowedBy = (condition: RawBuilder<unknown>) => sql`(
  select ${condition} from members.change n
  where n.county = c.county and n.member_id = c.member_id and n.organisation_id = c.organisation_id and n.place > c.place and n.gain <> 0
  order by n.place limit 1)`

/** A member who is moved back within this many days of the entry was probably moved by mistake. */
const maxDaysAway = 60

const hasTwin = sql`exists (
  select from (select * from members.member where plain = m.plain and born_on = m.born_on offset 0) t where t.county = m.county and t.id <> m.id)`

/** Earlier releases did not keep the entered day of a death. They used the day of the member's arrival instead. */
const mayHaveArrivalDay = sql`(c.replaced is null and c.kind in ('DIED', 'OTHER_END') and c.gain < 0 and exists (
  select from members.change e where e.county = c.county and e.member_id = c.member_id and e.place < c.place and e.gain > 0 and e.on_day = c.on_day))`

/** The member's record was given a later day of joining the branch than their transfer has. */
const hasOtherBranchSince = sql`(c.kind = 'MOVED_IN' and c.other_id is not null and not exists (
  select from members.affiliation a where a.county = c.county and a.member_id = c.member_id and a.organisation_id = c.organisation_id
    and a.valid_from <= c.on_day and coalesce(a.valid_to >= c.on_day, true)))`

export const ledgerRules: readonly QualityRule[] = [
  entryRule(
    {
      key: 'members.reversedChange',
      label: { zh: '录错后改回的变动仍计入统计', en: 'A change that was taken back still counts' },
      remedy: {
        zh: '请撤销该变动，随后改回的记录将一并撤销；确实发生过的，选择“核实无误”。',
        en: 'Void the change, which also voids the entry that took it back. If both happened, confirm them.',
      },
    },
    // An overturned disposition did happen.
    sql`case when c.kind = 'REGISTERED' then m.membership <> 'NORMAL' and ${isFollowedBy(sql`n.kind = 'CORRECTED_OUT'`)} and ${hasTwin}
      when c.gain >= 0 then false
      when c.kind = 'MOVED_OUT' then c.paper = '' and ${isFollowedBy(
        sql`n.kind = 'MOVED_IN' and n.other_id = c.other_id and n.paper = '' and n.recorded_at < c.recorded_at + ${maxDaysAway}::int * interval '1 day'`,
      )}
      else ${isFollowedBy(sql`n.kind = 'CORRECTED_IN' and not starts_with(n.paper, '撤销处置决定书')`)} end`,
  ),
  entryRule(
    {
      key: 'members.replacedDay',
      label: { zh: '变动日期未按填报日期登记', en: 'A change is not recorded on the day that was entered' },
      remedy: {
        zh: '填报的日期与该党员的其他记录不符，或未能留存。请核对各项变动的日期，更正有误的一项。',
        en: 'The day that was entered contradicts the member’s other records, or was not stored. Check the dates of their changes, and correct the wrong one.',
      },
    },
    sql`(c.entered_on is not null or c.replaced -> 'isDayUnknown' is not null or ${mayHaveArrivalDay} or ${hasOtherBranchSince})`,
  ),
  entryRule(
    {
      key: 'members.changeOutOfOrder',
      label: { zh: '变动日期的先后顺序有误', en: 'Changes are dated in an impossible order' },
      remedy: {
        zh: '该变动早于应在其之前的记录，如回国早于出国。请核对后点“更正日期”。去世或出党确在停止党籍之前的，请撤销去世或出党记录，再重新登记。',
        en: 'This change is dated before one that must precede it, such as a return before the departure. Correct the wrong date. If the membership did end before its suspension, void the end and enter it again.',
      },
    },
    isOutOfOrderSql,
  ),
]
