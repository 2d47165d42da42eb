-- Who belonged where is known day by day: the group too, and that a membership had ended.
alter table members.affiliation add column group_id uuid;
comment on column members.affiliation.group_id is 'The group inside that branch; another group is another row.';
comment on column members.affiliation.valid_to is 'First day on which it no longer holds; empty while it does. It also ends when a membership is suspended or over.';
update members.affiliation a set group_id = m.group_id from members.member m
  where a.county = m.county and a.member_id = m.id and a.valid_to is null and m.group_id is not null;
-- Since when nobody wrote down: for days before the upgrade they are not expected, as before it.
update members.affiliation a set valid_to = a.valid_from from members.member m
  where a.county = m.county and a.member_id = m.id and a.valid_to is null
    and (m.stage = 'FORMER' or m.membership in ('SUSPENDED', 'TERMINATED') or (m.stage in ('FULL', 'PROBATIONARY') and m.membership <> 'NORMAL'));
alter table members.affiliation add column said boolean not null default false;
comment on column members.affiliation.said is 'Its first day was put right later, or is that of somebody who came to a branch with a file: it does not tell when the file began.';

create function members.roster(in_county text, at_path text, of_group uuid, on_day date)
returns table (id uuid, name text, pinyin text, group_id uuid, stage text, rights_suspended_until date)
language sql stable security definer set search_path = pg_catalog as $$
  select m.id, m.name, m.pinyin, a.group_id, case when m.full_member_on <= on_day then 'FULL' else 'PROBATIONARY' end, m.rights_suspended_until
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
comment on function members.roster is 'Who took part in the life of a branch, or of a group of it, on a day: also those who have left the caller''s scope since. Nothing is told of other places.';
drop function members.of_group;
-- How many may vote depends on the day, so it is counted when somebody asks.
alter table members.tally drop column counting;
create index member_suspended on members.member (path) where rights_suspended_until is not null;

-- Offices at places that ended before their end was followed.
update platform.post p set until_day = platform.today() - 1, from_day = least(from_day, platform.today() - 1) from organisations.organisation o
  where o.id = p.node_id and o.dissolved_on is not null and (p.until_day is null or p.until_day >= platform.today());
