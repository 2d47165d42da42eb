create function members.leavers(at_path text, since date) returns table (name text, born_on date, joined_on date, on_day date)
language sql stable security definer set search_path = pg_catalog as $$
  select m.name, m.born_on, m.joined_on, c.on_day from members.tally t
  join members.change c on c.county = t.county and c.organisation_id = t.organisation_id and c.kind = 'MOVED_OUT' and c.recorded_at >= since
  join members.member m on m.county = c.county and m.id = c.member_id and m.left_on is not null
  where members.reaches(at_path) and starts_with(t.path, at_path)
$$;
comment on function members.leavers is 'The stubs of members whose transfer from below this path was recorded since a day. A roster update recognises them in an old file.';
