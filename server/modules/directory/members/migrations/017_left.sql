-- A member moves between counties and keeps their id: the record goes along, and the old county keeps what its past rosters need (docs/adr/0035).
alter table members.member add column left_on date, add column former_counties text[] not null default '{}';
comment on column members.member.left_on is 'First day in another county or province. Such a row is a stub for past rosters and statistics: no role sees it, only definer functions do.';
comment on column members.member.former_counties is 'Counties in which the record was kept before: who looked at it then stands in their audit.';
create policy living on members.member as restrictive to yigongli_app, yigongli_jobs using (left_on is null);
create index affiliation_ended on members.affiliation (county, organisation_id, valid_to) where valid_to is not null;

create or replace function members.taken(hashes bytea[], member_id uuid, in_county text, out taken text, out whose uuid, out county text)
language sql stable security definer set search_path = pg_catalog as $$
  select 'IDENTITY_NUMBER', m.id, m.county from members.member m where m.identity_hash = any (hashes) and m.id <> member_id
  union all
  select 'ID', null, null from members.member m where m.id = member_id and (m.county <> in_county or m.left_on is not null)
  limit 1
$$;

create function members.reaches(at_path text) returns boolean language sql stable as $$
  select pg_has_role(session_user, 'yigongli_jobs', 'member') or coalesce(starts_with(at_path, nullif(current_setting('app.scope', true), '')), false)
$$;
comment on function members.reaches is 'For definer functions: is this path inside the scope of whoever asks? Jobs reach everything.';

create function members.rehome(in_county text, ids uuid[], to_county text, to_branch uuid, to_path text, on_day date) returns void
language plpgsql security definer set search_path = pg_catalog as $$
declare
  kept text;
begin
  if exists (select from members.member m where m.county = in_county and m.id = any (ids) and (m.left_on is not null or not members.reaches(m.path))) then
    raise insufficient_privilege;
  end if;
  if to_county is distinct from in_county then
    if to_county is not null then
      -- Every column goes along, also one that is added later. Whoever comes back takes the place of their stub.
      select string_agg(quote_ident(attname), ', ') into kept from pg_attribute
      where attrelid = 'members.member'::regclass and attnum > 0 and not attisdropped and attgenerated = '' and attname <> 'county';
      execute format('insert into members.member (county, %1$s) select $1, %1$s from members.member where county = $2 and id = any ($3)
        on conflict (id, county) do update set (%1$s) = (select %1$s from (select excluded.*) e)', kept) using to_county, in_county, ids;
      update members.member set former_counties = array_remove(array_remove(former_counties, to_county), in_county) || in_county,
        mobility = case when mobility = 'FLOW_OUT' then 'RESIDENT' else mobility end, flow_destination = '', content_hash = ''
      where county = to_county and id = any (ids);
    end if;
    update members.member set left_on = on_day, group_id = null, identity_sealed = '', identity_hash = uuid_send(id), identity_masked = '',
      phone_sealed = null, phone_hash = null, phone_masked = '', landline = '', address = '', flow_destination = '', content_hash = ''
    where county = in_county and id = any (ids);
  end if;
  update members.member set organisation_id = to_branch, path = to_path, group_id = null, version = version + 1
  where county = to_county and id = any (ids);
end $$;
comment on function members.rehome is 'Gives members inside the caller''s scope to a branch anywhere; without a county, to nobody in the province. A county that they leave keeps a stub.';

create function members.gone(at_path text, on_day date)
returns table (id uuid, county text, organisation_id uuid, group_id uuid, name text, plain text, pinyin text, initials text, gender text, stage text,
  membership text, joined_on date)
language sql stable security definer set search_path = pg_catalog as $$
  select m.id, m.county, a.organisation_id, a.group_id, m.name, m.plain, m.pinyin, m.initials, m.gender,
    case when m.full_member_on <= on_day then 'FULL' when m.joined_on <= on_day then 'PROBATIONARY'
      when m.stage in ('APPLICANT', 'ACTIVIST') then m.stage else 'DEVELOPMENT_TARGET' end,
    case when m.joined_on <= on_day then 'NORMAL' else 'NONE' end, case when m.joined_on <= on_day then m.joined_on end
  from members.tally t
  join members.affiliation a on a.county = t.county and a.organisation_id = t.organisation_id and a.valid_from <= on_day and a.valid_to > on_day
  join members.member m on m.county = a.county and m.id = a.member_id
  where members.reaches(at_path) and t.path >= at_path collate "C" and t.path < (left(at_path, -1) || '0') collate "C"
    and (m.left_on is not null or not starts_with(m.path, at_path))
$$;
comment on function members.gone is 'Who belonged below this path on a day and belongs elsewhere now, as they were then. Nothing is told of what became of them.';
