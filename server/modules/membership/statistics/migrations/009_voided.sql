-- A locked year still counts the entries that were voided after it was locked.
drop function statistics.changes;
create function statistics.changes(ids uuid[], of_year integer)
returns table (id uuid, organisation_id uuid, member_id uuid, name text, on_day date, kind text, gain smallint, other_id uuid, is_voided boolean)
language sql stable security definer set search_path = pg_catalog as $$
  with o as materialized (
    select r.*, k.days, k.admitted from statistics.reached(ids, of_year) r
    left join statistics.closed k on k.county = r.county and k.organisation_id = r.id and k.year = of_year)
  select c.id, c.organisation_id, c.member_id, coalesce(m.name, ''), d.day,
    case when a.day is not null or c.id = any (c.admitted) then 'ADMITTED'
      when starts_with(c.paper, '整建制转接介绍信') and d.day >= make_date(of_year, 1, 1) then replace(c.kind, 'MOVED', 'BRANCH') else c.kind end,
    c.gain, c.other_id, c.is_voided
  from (
    select o.known, o.days, o.admitted, c.county, c.id, c.organisation_id, c.member_id, c.on_day, c.kind, c.gain, c.other_id, c.paper, false as is_voided
    from o join members.change c on c.county = o.county and c.organisation_id = o.id and c.gain <> 0
      and coalesce(c.id = any (o.known), c.on_day <= make_date(of_year, 12, 31))
    union all
    select o.known, o.days, o.admitted, v.county, v.id, v.organisation_id, v.member_id, v.on_day, v.kind, v.gain, v.other_id, v.paper, true
    from o join members.voided_change v on v.county = o.county and v.organisation_id = o.id and v.id = any (o.known)) c
  left join members.member m on m.county = c.county and m.id = c.member_id
  cross join lateral (select case when c.known is null then statistics.admitted_on(c.kind, c.on_day, m.joined_on) end as day) a
  cross join lateral (select coalesce(c.days[array_position(c.known, c.id)], a.day, c.on_day) as day) d
$$;
comment on function statistics.changes is 'All that made the members of these branches more or fewer up to 31 December: as closed, or else as the ledger says now.';
