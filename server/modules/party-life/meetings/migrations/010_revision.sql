-- What was moved until now stood in calendars as if it never was: 1 has each of them replaced once.
alter table meetings.gathering
  add column revision integer not null default 1,
  add column revised_at timestamptz not null default now();
alter table meetings.gathering alter column revision set default 0;
comment on column meetings.gathering.revision is 'How often time, place or title was changed or it was called off, for calendars; `version` counts every change.';
comment on column meetings.gathering.revised_at is 'When that was last.';
