/**
 * Independently recalculates every assessment result that was sent to a unit, with PostgreSQL's exact decimals and the raw rows as of that
 * time. It does not use rules/appraisal/scoring.ts, and hard-codes the numbers of ASSESS-DROP and ASSESS-PANEL.
 */
import { type Context, sql } from '#platform'

interface ResultScores {
  /** In points, by indicator; null where it does not apply. */
  lines: Record<string, number | null>
  total: number
  band: string
}

export interface Recount {
  unitName: string
  number: number
  told: ResultScores
  counted: ResultScores
}

/**
 * Returns each result as sent (`told`) and as recalculated (`counted`); they must be equal. @param assessmentId default: all assessments
 */
export const recalculateResults = (ctx: Context, assessmentId?: string): Promise<Recount[]> =>
  ctx.query(sql<Recount>`
    with told as (
      select r.county, r.session_id, r.number, r.told_at, r.feedback, s.unit_name, s.area_code, s.measured, a.scheme
      from assessments.result r join assessments.session s on s.county = r.county and s.id = r.session_id
      join assessments.assessment a on a.county = s.county and a.id = s.assessment_id
      where a.id = coalesce(${assessmentId ?? null}::uuid, a.id)),
    line as (
      select t.session_id, t.number, i.code, i.kind, i.weight / 100 as weight, i."atMost" as at_most,
        coalesce(f.value, case when i.kind = 'RUBRIC' then m.mean else (t.measured ->> i.code)::numeric end) / 100 as found
      from told t cross join jsonb_to_recordset(t.scheme -> 'indicators') as i(code text, kind text, weight numeric, "atMost" text)
      left join lateral (
        select value::numeric from assessments.finding
        where county = t.county and session_id = t.session_id and code = i.code and found_at <= t.told_at order by place desc limit 1) f on true
      left join lateral (
        select round(case when count(mark) >= 5 then (sum(mark) - min(mark) - max(mark)) / (count(mark) - 2) when count(mark) >= 3 then avg(mark) end) as mean
        from assessments.seat e, lateral (
          select (marks ->> i.code)::numeric as mark from assessments.score
          where county = e.county and session_id = e.session_id and account_id = e.account_id and given_at <= t.told_at order by turn desc limit 1) last
        where e.county = t.county and e.session_id = t.session_id and coalesce(e.recused_at > t.told_at, true)) m on true
      where i.kind <> 'GROUP'),
    given as (
      select *, case kind when 'VETO' then 0 when 'BONUS' then least(coalesce(found, 0), weight) when 'DEDUCTION' then -least(coalesce(found, 0), weight)
        else round(weight * found / 100, 2) end as gives
      from line),
    summed as (
      select session_id, number, jsonb_object_agg(code, gives) as lines,
        round(100 * sum(gives) filter (where kind in ('RECORDS', 'RUBRIC')) / sum(weight) filter (where kind in ('RECORDS', 'RUBRIC') and gives is not null), 2) as base,
        coalesce(-sum(gives) filter (where kind = 'DEDUCTION'), 0) as less, coalesce(sum(gives) filter (where kind = 'BONUS'), 0) as more,
        max(array_position('{GOOD,FAIRLY_GOOD,AVERAGE,POOR}'::text[], coalesce(at_most, 'POOR'))) filter (where kind = 'VETO' and found > 0) as vetoed
      from given group by session_id, number)
    select t.unit_name, t.number,
      jsonb_build_object('total', (t.feedback ->> 'total')::numeric / 100, 'band', t.feedback ->> 'band', 'lines', (
        select jsonb_object_agg(code, points / 100) from jsonb_to_recordset(t.feedback -> 'lines') as l(code text, points numeric))) as told,
      jsonb_build_object('total', w.total, 'lines', s.lines, 'band', ('{GOOD,FAIRLY_GOOD,AVERAGE,POOR}'::text[])[greatest(s.vetoed,
        1 + (select count(*)::int from jsonb_each_text(t.scheme -> 'bands') b where w.total < b.value::numeric / 100))]) as counted
    from told t join summed s using (session_id, number), lateral (
      select greatest(0, least(100, s.base - least(s.less, (t.scheme #>> '{caps,deductions}')::numeric / 100)
        + least(s.more, (t.scheme #>> '{caps,bonus}')::numeric / 100))) as total) w
    order by t.area_code, t.unit_name, t.number`)
