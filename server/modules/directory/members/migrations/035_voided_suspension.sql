create function members.save_suspended_until(whose uuid, counties text[], first_days date[])
returns table (county text, node_id uuid, path text, is_stub boolean)
language sql security definer set search_path = pg_catalog as $$
  update members.member m set content_hash = '', version = m.version + 1, rights_suspended_until = (
    select max(r.until_day) from members.rest r join unnest(counties, first_days) s(county, from_day) using (county, from_day)
    where r.member_id = m.id and r.county = any (m.former_counties || m.county))
  where m.id = whose and pg_has_role(session_user, 'yigongli_jobs', 'member')
  returning m.county, m.organisation_id, m.path, m.left_on is not null
$$;
comment on function members.save_suspended_until is 'For jobs only. Stores the last day of these suspensions on the member''s record and on its stubs, which past rosters read.';
