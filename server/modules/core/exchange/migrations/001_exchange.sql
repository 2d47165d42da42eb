create schema exchange;

create table exchange.link (
  is_it boolean primary key default true check (is_it),
  peer jsonb,
  offered jsonb,
  offered_by uuid,
  offered_by_name text,
  clock double precision not null default 0,
  heard jsonb,
  typed double precision,
  reach double precision not null default 0,
  owes_receipt boolean not null default false
);
comment on table exchange.link is 'What this zone knows of the other. One row, which whoever makes, approves or imports a package locks.';
comment on column exchange.link.is_it is 'Keeps it one row.';
comment on column exchange.link.peer is 'The public keys of the other zone; null until they are paired.';
comment on column exchange.link.offered is 'Public keys that wait for a second person.';
comment on column exchange.link.offered_by is 'The account that entered them.';
comment on column exchange.link.offered_by_name is 'Whose it is.';
comment on column exchange.link.clock is 'The last stamp given to a package or receipt, in milliseconds.';
comment on column exchange.link.heard is 'The newest receipt of the other zone.';
comment on column exchange.link.typed is 'Stamp of the package whose code was typed since.';
comment on column exchange.link.reach is 'The latest stamp that was ever confirmed; what is unconfirmed before it is asked for.';
comment on column exchange.link.owes_receipt is 'A package has come since the last receipt was put into the folder.';

create table exchange.outgoing (
  stream text not null,
  key text not null,
  turn bigint generated always as identity,
  value_sealed bytea not null,
  package_id uuid,
  primary key (stream, key)
);
create index outgoing_waits on exchange.outgoing (turn) where package_id is null;
create index outgoing_packed on exchange.outgoing (package_id) where package_id is not null;
comment on table exchange.outgoing is 'The newest value of each key that is in no approved package yet.';
comment on column exchange.outgoing.stream is 'What kind of thing it is.';
comment on column exchange.outgoing.key is 'Which one.';
comment on column exchange.outgoing.turn is 'The order in which they began to wait.';
comment on column exchange.outgoing.value_sealed is 'JSON; null in it says that the thing is gone.';
comment on column exchange.outgoing.package_id is 'The package that holds this value and waits for approval.';

create table exchange.package (
  id uuid primary key,
  number integer not null unique,
  stamp double precision not null,
  previous double precision not null,
  code text not null,
  count integer not null,
  letter_sealed bytea not null,
  made_at timestamptz not null,
  made_by uuid not null,
  made_by_name text not null,
  approved_by_name text,
  has_left boolean not null default false
);
comment on table exchange.package is '交换包 made here. Its letter never changes, and is kept so that it can be sent again.';
comment on column exchange.package.number is 'From 1, without a gap.';
comment on column exchange.package.stamp is 'By which the other zone knows it: when it was made, in milliseconds.';
comment on column exchange.package.previous is 'Stamp of the package before it, or 0.';
comment on column exchange.package.code is 'Eight random characters, never shown here: who types them has them from the other zone.';
comment on column exchange.package.count is 'Items in it.';
comment on column exchange.package.letter_sealed is 'Its items, its code and a receipt, as JSON.';
comment on column exchange.package.made_at is 'When it was packed.';
comment on column exchange.package.made_by is 'The account that packed it, and may not approve it.';
comment on column exchange.package.made_by_name is 'Whose it is.';
comment on column exchange.package.approved_by_name is 'Null until a second person has approved it.';
comment on column exchange.package.has_left is 'Its file was written since it was approved or last asked for.';

create table exchange.held (
  stamp double precision primary key,
  number integer not null,
  previous double precision not null,
  code text not null
);
comment on table exchange.held is 'Packages of the other zone that were imported.';
comment on column exchange.held.stamp is 'When it was made, in milliseconds.';
comment on column exchange.held.number is 'The same number comes twice only from a zone that was restored.';
comment on column exchange.held.previous is 'Stamp of the package before it, or 0.';
comment on column exchange.held.code is 'Shown as the receipt once all before it are here.';

create table exchange.incoming (
  stream text not null,
  key text not null,
  stamp double precision not null,
  place integer not null,
  value_sealed bytea,
  waits boolean not null,
  refusal jsonb,
  primary key (stream, key)
);
create index incoming_waits on exchange.incoming ((refusal is not null), stamp, place) where waits;
create index incoming_refused on exchange.incoming (stamp, place) where refusal is not null;
comment on table exchange.incoming is 'For each key that has arrived, from which package it has its value, so that an older one never overwrites it.';
comment on column exchange.incoming.stream is 'What kind of thing it is.';
comment on column exchange.incoming.key is 'Which one.';
comment on column exchange.incoming.stamp is 'Of that package.';
comment on column exchange.incoming.place is 'In that package.';
comment on column exchange.incoming.value_sealed is 'JSON, until it is entered.';
comment on column exchange.incoming.waits is 'It is to be entered, or tried again.';
comment on column exchange.incoming.refusal is 'Why it could not be entered, in both languages.';

create table exchange.journal (
  id integer generated always as identity primary key,
  at timestamptz not null,
  code text not null,
  numbers integer[] not null
);
comment on table exchange.journal is 'What was found in each file and code that came.';
comment on column exchange.journal.at is 'When it came.';
comment on column exchange.journal.code is 'What was found.';
comment on column exchange.journal.numbers is 'The packages it concerns, or how many items.';
