alter table areas.area
  add column new_code text unique check (new_code ~ '^\d{12}$' and new_code <> code),
  add column former_names text[] not null default '{}',
  add column successor_code text references areas.area (code),
  add column retired_on date,
  add column is_withdrawn boolean not null default false,
  add constraint area_succeeded check ((retired_on is null) = (successor_code is null) and (retired_on is not null or not is_withdrawn));
create index area_successor on areas.area (successor_code) where successor_code is not null;
comment on column areas.area.new_code is 'The official code, where it differs from code. Records refer to code, which never changes.';
comment on column areas.area.former_names is 'Earlier everyday names, which searches and imports still accept.';
comment on column areas.area.successor_code is 'The area that took it over; always one that is not retired.';
comment on column areas.area.retired_on is 'First day on which it no longer exists; never deleted.';
comment on column areas.area.is_withdrawn is 'Retired by undoing its import, so its code is free again.';
