create schema registers;

create table registers.entry (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  version integer not null,
  latest boolean not null default true,
  register text not null,
  organisation_id uuid not null,
  path text collate "C" not null,
  name text not null,
  found_by text not null,
  answers jsonb not null,
  until_on date,
  gone boolean not null default false,
  batch_id uuid,
  account_id uuid,
  by_name text not null,
  on_day date not null default platform.today(),
  primary key (county, id, version)
);
create index entry_id on registers.entry (id) where latest;
create index entry_path on registers.entry (register, path) where latest and not gone;
create unique index entry_name on registers.entry (county, register, organisation_id, name) where latest and not gone;
create index entry_batch on registers.entry (batch_id) where batch_id is not null;
comment on table registers.entry is 'What stands in the registers: a row for each version of an entry, the newest of which holds.';
comment on column registers.entry.register is 'Code of its definition in procedures/registers.';
comment on column registers.entry.organisation_id is 'The organisation or agency whose it is.';
comment on column registers.entry.path is 'Path of that place.';
comment on column registers.entry.name is 'The answer to the first question.';
comment on column registers.entry.found_by is 'All that it says in words, and its name as it is spelt, to be found by.';
comment on column registers.entry.answers is 'Answers by the fields of the definition.';
comment on column registers.entry.until_on is 'The last day on which it is used.';
comment on column registers.entry.gone is 'Taken back: it was never meant to be written down.';
comment on column registers.entry.batch_id is 'The sheet from which it came.';
comment on column registers.entry.by_name is 'Who wrote this version.';
