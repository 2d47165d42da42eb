create table members.rest (
  county text not null,
  member_id uuid not null,
  from_day date not null,
  until_day date not null check (until_day >= from_day),
  primary key (county, member_id, from_day)
);
alter table members.rest enable row level security;
create policy scope on members.rest to yigongli_app using (exists (select from members.member m where m.county = rest.county and m.id = rest.member_id));
create policy jobs on members.rest to yigongli_jobs using (true);

create function members.rests_until(in_county text, whose uuid, on_day date, on_record date) returns date
language sql stable security definer set search_path = pg_catalog as $$
  select coalesce(max(until_day) filter (where on_day between from_day and until_day), case when count(*) filter (where until_day = on_record) = 0 then on_record end)
  from members.rest r where member_id = whose
    and county = any (select unnest(m.former_counties || m.county) from members.member m where m.county = in_county and m.id = whose)
    -- The record may have come back from another county with what was decided there.
    and (county = in_county or until_day = on_record)
$$;

comment on table members.rest is 'Days on which a full member had no vote. Why is not known here.';
comment on column members.rest.county is 'County of their branch at the time.';
comment on column members.rest.member_id is 'Who.';
comment on column members.rest.from_day is 'The first day, Asia/Shanghai.';
comment on column members.rest.until_day is 'The last day.';
comment on function members.rests_until is 'The last day of the time without a vote in which this day lies, or null. What the record says holds for every day before it where no beginning is known here.';
