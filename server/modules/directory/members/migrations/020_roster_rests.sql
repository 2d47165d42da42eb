-- Days without a vote are told by the roster, which checks the scope. Asked by itself the function sees what its caller sees.
alter function members.rests_until(text, uuid, date, date) security invoker;

create or replace function members.roster(in_county text, at_path text, of_group uuid, on_day date)
returns table (id uuid, name text, pinyin text, group_id uuid, stage text, rights_suspended_until date)
language sql stable security definer set search_path = pg_catalog as $$
  select m.id, m.name, m.pinyin, a.group_id, case when m.full_member_on <= on_day then 'FULL' else 'PROBATIONARY' end,
    members.rests_until(in_county, m.id, on_day, m.rights_suspended_until)
  from members.tally t
  -- The file of a branch begins on the day it was first written: for a day before that, those who were in it then count, if nothing else is said of them.
  cross join lateral (
    select min(f.valid_from) as begins from members.affiliation f where f.county = t.county and f.organisation_id = t.organisation_id and not f.said) file
  join members.affiliation a on a.county = t.county and a.organisation_id = t.organisation_id
    and a.valid_from <= case when a.said then on_day else greatest(on_day, file.begins) end
    and (a.valid_to is null or a.valid_to > greatest(on_day, a.valid_from))
  join members.member m on m.county = a.county and m.id = a.member_id
  where t.county = in_county and t.path >= at_path collate "C" and t.path < (left(at_path, -1) || '0') collate "C"
    and (of_group is null or a.group_id = of_group) and m.stage in ('FULL', 'PROBATIONARY', 'FORMER') and m.joined_on <= on_day
    and (pg_has_role(session_user, 'yigongli_jobs', 'member')
      or (at_path >= (nullif(current_setting('app.scope', true), '')) collate "C" and at_path < (left(nullif(current_setting('app.scope', true), ''), -1) || '0') collate "C")
      or at_path || right(of_group::text, 8) || '/' = current_setting('app.scope', true))
$$;
