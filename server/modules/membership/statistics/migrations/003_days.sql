-- The day of a row of the ledger can be put right afterwards; a closed year keeps the day that it knew.
alter table statistics.closed add column days date[];
comment on column statistics.closed.days is 'The day of each of `known`, as it was at the closing.';

create or replace function statistics.changes(ids uuid[], of_year integer)
returns table (id uuid, organisation_id uuid, member_id uuid, name text, on_day date, kind text, gain smallint, other_id uuid)
language sql stable security definer set search_path = pg_catalog as $$
  select c.id, o.id, c.member_id, coalesce(m.name, ''), coalesce(k.days[array_position(o.known, c.id)], c.on_day), c.kind, c.gain, c.other_id
  from statistics.reached(ids, of_year) o
  left join statistics.closed k on k.county = o.county and k.organisation_id = o.id and k.year = of_year
  join members.change c on c.county = o.county and c.organisation_id = o.id and c.gain <> 0
    and coalesce(c.id = any (o.known), c.on_day <= make_date(of_year, 12, 31))
  left join members.member m on m.county = c.county and m.id = c.member_id
$$;
