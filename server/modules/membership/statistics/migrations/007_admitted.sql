create function statistics.admitted_on(kind text, on_day date, joined_on date) returns date language sql immutable as $$
  select case when kind = 'ADMITTED' then on_day
    when kind = 'REGISTERED' and extract(year from joined_on) = extract(year from on_day) then joined_on end
$$;
comment on function statistics.admitted_on is
  'The day on which a row of members.change counts as 发展党员, or null: an admission, or a member who was entered or imported for the year in which they joined.';

create function statistics.is_admission(in_county text, change_id uuid) returns boolean
language sql stable security definer set search_path = pg_catalog as $$
  select statistics.admitted_on(c.kind, c.on_day, m.joined_on) is not null
  from members.change c left join members.member m on m.county = c.county and m.id = c.member_id where c.county = in_county and c.id = change_id
$$;
comment on function statistics.is_admission is 'statistics.admitted_on for a request, which cannot read the record of a member who has left its scope.';

alter table statistics.closed add column admitted uuid[];
comment on column statistics.closed.admitted is 'Those of `known` that counted as admissions at the closing.';

create or replace function statistics.changes(ids uuid[], of_year integer)
returns table (id uuid, organisation_id uuid, member_id uuid, name text, on_day date, kind text, gain smallint, other_id uuid)
language sql stable security definer set search_path = pg_catalog as $$
  select c.id, o.id, c.member_id, coalesce(m.name, ''), d.day,
    case when a.day is not null or c.id = any (k.admitted) then 'ADMITTED'
      when starts_with(c.paper, '整建制转接介绍信') and d.day >= make_date(of_year, 1, 1) then replace(c.kind, 'MOVED', 'BRANCH') else c.kind end,
    c.gain, c.other_id
  from statistics.reached(ids, of_year) o
  left join statistics.closed k on k.county = o.county and k.organisation_id = o.id and k.year = of_year
  join members.change c on c.county = o.county and c.organisation_id = o.id and c.gain <> 0
    and coalesce(c.id = any (o.known), c.on_day <= make_date(of_year, 12, 31))
  left join members.member m on m.county = c.county and m.id = c.member_id
  cross join lateral (select case when o.known is null then statistics.admitted_on(c.kind, c.on_day, m.joined_on) end as day) a
  cross join lateral (select coalesce(k.days[array_position(o.known, c.id)], a.day, c.on_day) as day) d
$$;
