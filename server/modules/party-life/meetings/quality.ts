/** Confirmed minutes keep their numbers when a member's history is corrected, so an officer must check their votes. */
import { type QualityRule, sql } from '#platform'

export const qualityRules: readonly QualityRule[] = [
  {
    key: 'meetings.votersCorrected',
    kind: 'CONTRADICTORY',
    label: {
      zh: '党员变动更正后，已确认会议的应到有表决权人数不符',
      en: 'A corrected member change affects the voters of a confirmed meeting',
    },
    remedy: {
      zh: '请核对到会人数和表决结果是否仍然有效。有效的，选择“核实无误”；受影响的，请重新召开会议表决。',
      en: 'Check whether the quorum and the results still hold. If so, confirm them. If not, vote again at a new meeting.',
    },
    listens: ['members.member.corrected', 'meetings.gathering.amended', 'meetings.gathering.voided'],
    findings: (nodes) => sql`
      select distinct g.organisation_id as node_id, g.id as record_id, g.title as name
      from members.voided_change v join meetings.gathering g on (g.county, g.organisation_id) = (v.county, v.organisation_id)
        and g.held_on between least(v.on_day, v.amended_to) and (v.voided_at at time zone 'Asia/Shanghai')::date
      where (v.county, v.organisation_id) in (${nodes}) and g.state in ('CONFIRMED', 'ARCHIVED') and g.resolutions <> '[]'
        and exists (select from meetings.segment s where s.county = g.county and s.gathering_id = g.id and s.kind = 'GENERAL_MEETING')
        and exists (select from meetings.attendance a where (a.county, a.gathering_id, a.member_id) = (g.county, g.id, v.member_id) and a.has_vote)
          <> exists (select from members.roster(g.county, g.path, null, g.held_on) r
            where r.id = v.member_id and r.stage = 'FULL' and coalesce(r.rights_suspended_until < g.held_on, true))`,
    link: (nodeId, gatheringId) => `/o/${nodeId}/gatherings/${nodeId}/${gatheringId}`,
  },
]
