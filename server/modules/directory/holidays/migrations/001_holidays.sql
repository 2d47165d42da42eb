create schema holidays;

create table holidays.schedule (
  year integer primary key check (year between 2000 and 2199),
  source text not null check (source <> ''),
  holidays jsonb not null check (jsonb_typeof(holidays) = 'array'),
  workdays jsonb not null check (jsonb_typeof(workdays) = 'array'),
  version integer not null default 1,
  updated_at timestamptz not null default platform.now()
);
comment on table holidays.schedule is '节假日安排 of a year, as an administrator entered it. It replaces the built-in schedule of that year.';
comment on column holidays.schedule.source is 'The title or document number of the notice.';
comment on column holidays.schedule.holidays is 'Days off as [{name, from, until}], both ends included.';
comment on column holidays.schedule.workdays is 'Saturdays and Sundays that are working days, as YYYY-MM-DD.';
comment on column holidays.schedule.year is 'The calendar year of the notice.';
