create schema statistics;

create table statistics.closed (
  county text not null,
  organisation_id uuid not null,
  year integer not null,
  turn integer not null,
  stood text not null,
  kind text not null,
  name text not null,
  living boolean not null,
  known uuid[],
  locked_at timestamptz,
  by_name text,
  primary key (county, organisation_id, year)
);
create index closed_turn on statistics.closed (turn);
comment on table statistics.closed is 'An organisation at the end of a year that is locked, or that a locked year begins with. Never changed once it is whole.';
comment on column statistics.closed.year is 'As of its 31 December.';
comment on column statistics.closed.turn is 'Which closing it was. What was closed later than an organisation is never counted below it.';
comment on column statistics.closed.stood is 'Its path on 31 December, or on its last day.';
comment on column statistics.closed.kind is 'As in organisations.organisation.';
comment on column statistics.closed.living is 'It existed on 31 December.';
comment on column statistics.closed.known is 'Rows of members.change up to that day, as known at the closing; the others are 补报 of the next year. Null until its people are written down.';
comment on column statistics.closed.locked_at is 'Null where the year was closed only as the beginning of the next.';
comment on column statistics.closed.by_name is 'Who locked it.';

create table statistics.person (
  county text not null,
  organisation_id uuid not null,
  year integer not null,
  member_id uuid not null,
  name text not null,
  stage text not null,
  gender text not null,
  ethnicity text not null,
  born_in integer not null,
  education text not null,
  primary key (county, organisation_id, year, member_id)
);
comment on table statistics.person is 'Who belonged to a branch at the end of a closed year, with what is counted of them. Never changed.';
comment on column statistics.person.year is 'As of its 31 December.';
comment on column statistics.person.stage is 'On 31 December.';
comment on column statistics.person.gender is 'GB/T 2261.1.';
comment on column statistics.person.ethnicity is 'GB/T 3304.';
comment on column statistics.person.born_in is 'Year of birth: on 31 December it alone decides the age.';
comment on column statistics.person.education is 'GB/T 4658.';

create table statistics.count (
  county text not null,
  organisation_id uuid not null,
  year integer not null,
  counties text[] not null,
  parts jsonb not null,
  is_final boolean not null,
  asked_at timestamptz not null,
  primary key (county, organisation_id, year)
);
comment on table statistics.count is 'The figures of an organisation too large to be counted at once, as a job adds them county by county.';
comment on column statistics.count.year is 'As of its 31 December.';
comment on column statistics.count.counties is 'All that are to be counted.';
comment on column statistics.count.parts is 'Of those that are: {county: {cell: figure}}.';
comment on column statistics.count.is_final is 'The year was locked when it began.';
comment on column statistics.count.asked_at is 'When it began.';

create table statistics.national (
  county text not null,
  organisation_id uuid not null,
  path text collate "C" not null,
  rows_sealed bytea not null,
  on_day date not null,
  by_name text not null,
  primary key (county, organisation_id)
);
create index national_path on statistics.national (path);
comment on table statistics.national is 'The national roster as it was last uploaded, branch by branch. It is only compared with; nothing depends on it.';
comment on column statistics.national.rows_sealed is 'Its rows as JSON, AES-256-GCM.';
comment on column statistics.national.on_day is 'When it was uploaded.';
comment on column statistics.national.by_name is 'Who uploaded it.';

create function statistics.reaches(organisation uuid) returns boolean language sql stable as $$
  select exists (
    with recursive above as (
      select organisation as id
      union select a.parent_id from above join organisations.affiliation a on a.organisation_id = above.id)
    select from above join organisations.organisation o on o.id = above.id where o.path = current_setting('app.scope', true))
$$;
comment on function statistics.reaches is 'Is it the organisation of the caller''s post, or did it ever stand below that?';

alter table statistics.person enable row level security;
create policy scope on statistics.person to yigongli_app
  using (statistics.reaches(organisation_id) or member_id = any (nullif(current_setting('app.self', true), '')::uuid[]));
create policy jobs on statistics.person to yigongli_jobs using (true);

create function statistics.reached(ids uuid[], of_year integer) returns table (county text, id uuid, known uuid[])
language sql stable as $$
  select o.county, o.id, c.known from organisations.organisation o
  left join statistics.closed c on c.county = o.county and c.organisation_id = o.id and c.year = of_year
  where o.id = any (ids) and (pg_has_role(session_user, 'yigongli_jobs', 'member')
    or starts_with(o.path, nullif(current_setting('app.scope', true), '')) or statistics.reaches(o.id))
$$;
comment on function statistics.reached is 'Those of these organisations whose past the caller may count, with what was known when the year was closed.';

create function statistics.stock(ids uuid[], of_year integer) returns setof statistics.person
language sql stable security definer set search_path = pg_catalog as $$
  with o as materialized (select r.*, make_date(of_year, 12, 31) as day from statistics.reached(ids, of_year) r)
  select p.* from o join statistics.person p on p.county = o.county and p.organisation_id = o.id and p.year = of_year where o.known is not null
  union all
  select o.county, o.id, of_year, m.id, m.name,
    case when m.stage in ('FULL', 'PROBATIONARY', 'FORMER') and m.joined_on <= o.day
        -- Who applies again has a record that no longer tells of the membership that ended.
        or (select c.gain from members.change c where c.county = m.county and c.member_id = m.id and c.on_day > o.day and c.gain <> 0
          order by c.on_day, c.place limit 1) < 0
      then case when m.full_member_on <= o.day then 'FULL' else 'PROBATIONARY' end
      when m.stage in ('APPLICANT', 'ACTIVIST', 'DEVELOPMENT_TARGET') then m.stage
      when m.joined_on is null then 'APPLICANT' else 'DEVELOPMENT_TARGET' end,
    m.gender, m.ethnicity, extract(year from m.born_on)::int, m.education
  from o join members.affiliation a on a.county = o.county and a.organisation_id = o.id and a.valid_from <= o.day and (a.valid_to is null or a.valid_to > o.day)
  join members.member m on m.county = a.county and m.id = a.member_id
  where o.known is null
$$;
comment on function statistics.stock is 'Who belonged to these branches on 31 December, also who has left the caller''s scope since: as closed, or else as the records say now.';

create function statistics.changes(ids uuid[], of_year integer)
returns table (id uuid, organisation_id uuid, member_id uuid, name text, on_day date, kind text, gain smallint, other_id uuid)
language sql stable security definer set search_path = pg_catalog as $$
  select c.id, o.id, c.member_id, coalesce(m.name, ''), c.on_day, c.kind, c.gain, c.other_id
  from statistics.reached(ids, of_year) o
  join members.change c on c.county = o.county and c.organisation_id = o.id and c.gain <> 0
    and coalesce(c.id = any (o.known), c.on_day <= make_date(of_year, 12, 31))
  left join members.member m on m.county = c.county and m.id = c.member_id
$$;
comment on function statistics.changes is 'All that made the members of these branches more or fewer up to 31 December: as closed, or else as the ledger says now.';
