create schema agencies;

create table agencies.agency (
  id uuid primary key,
  name text not null check (length(name) between 1 and 60),
  kind text not null check (kind in ('GOVERNMENT', 'DEPARTMENT', 'SERVICE_CENTRE', 'STATION')),
  area_code text not null references areas.area (code),
  county text not null check (county ~ '^\d{6}$'),
  parent_id uuid references agencies.agency (id),
  path text collate "C" not null unique,
  address text not null default '',
  phone text not null default '',
  hours text not null default '',
  closed_on date,
  version integer not null default 0
);
create index agency_area on agencies.agency (area_code);
comment on table agencies.agency is 'Government agencies and stations, in a tree by area below the province; posts are held there as at organisations.';
comment on column agencies.agency.area_code is 'The place it works for.';
comment on column agencies.agency.path is 'Materialised path, as of organisations.';
comment on column agencies.agency.phone is 'Of the office, never of a person.';
comment on column agencies.agency.hours is 'When it is open, in words.';
comment on column agencies.agency.closed_on is 'First day on which it no longer exists; never deleted.';

create table agencies.charge (
  area_code text not null references areas.area (code),
  matter text not null,
  agency_id uuid not null references agencies.agency (id),
  primary key (area_code, matter)
);
create index charge_agency on agencies.charge (agency_id);
comment on table agencies.charge is 'Which agency answers for a matter in a place. ANY: whatever nobody else answers for.';
comment on column agencies.charge.matter is 'As in contract/agencies.ts.';
