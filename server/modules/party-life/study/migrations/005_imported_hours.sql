create table study.imported_hours (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  member_id uuid not null,
  organisation_id uuid not null,
  path text collate "C" not null,
  period text not null check (period ~ '^\d{4}(-\d\d){0,2}$'),
  counted_on date not null,
  title text not null,
  training boolean not null,
  minutes integer not null check (minutes > 0),
  primary key (county, id),
  unique (member_id, period, title, training, county)
);
create index imported_hours_path on study.imported_hours (path);
comment on table study.imported_hours is 'Study hours imported from a spreadsheet: one session, or the total of a month or year.';
comment on column study.imported_hours.path is 'Path of the member''s branch at the import; follows it when it moves.';
comment on column study.imported_hours.period is 'The year, month or day, as precise as the file gives it.';
comment on column study.imported_hours.counted_on is 'The day within the period on which the data centre counts the hours.';
comment on column study.imported_hours.title is 'What was studied; empty for a total.';
comment on column study.imported_hours.training is '集中培训 rather than 集体学习.';
comment on column study.imported_hours.minutes is 'The hours, converted with EDU-HOUR-LENGTH.';

alter table study.imported_hours enable row level security;
create policy scope on study.imported_hours to yigongli_app using (
  member_id = any ((select nullif(current_setting('app.self', true), '')::uuid[])::uuid[])
  or (path >= (select nullif(current_setting('app.scope', true), ''))
    and path < (select left(nullif(current_setting('app.scope', true), ''), -1) || '0'))
);
create policy jobs on study.imported_hours to yigongli_jobs using (true);
