-- Members who come or go with their organisation, from or to a committee outside the platform, count as 整建制转入 and 整建制转出.
create or replace function statistics.changes(ids uuid[], of_year integer)
returns table (id uuid, organisation_id uuid, member_id uuid, name text, on_day date, kind text, gain smallint, other_id uuid)
language sql stable security definer set search_path = pg_catalog as $$
  select c.id, o.id, c.member_id, coalesce(m.name, ''), d.day,
    case when starts_with(c.paper, '整建制转接介绍信') and d.day >= make_date(of_year, 1, 1) then replace(c.kind, 'MOVED', 'BRANCH') else c.kind end,
    c.gain, c.other_id
  from statistics.reached(ids, of_year) o
  left join statistics.closed k on k.county = o.county and k.organisation_id = o.id and k.year = of_year
  join members.change c on c.county = o.county and c.organisation_id = o.id and c.gain <> 0
    and coalesce(c.id = any (o.known), c.on_day <= make_date(of_year, 12, 31))
  cross join lateral (select coalesce(k.days[array_position(o.known, c.id)], c.on_day) as day) d
  left join members.member m on m.county = c.county and m.id = c.member_id
$$;
