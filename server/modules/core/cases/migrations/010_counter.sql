-- A counter gives out numbers without a network, and every receipt it printed leads to a case (docs/adr/0027).
create table cases.lease (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  node_id uuid not null,
  account_id uuid not null,
  first text collate "C" not null check (first ~ '^\d{10}9\d{6}$'),
  count integer not null check (count > 0),
  at timestamptz not null,
  primary key (county, id),
  unique (county, first),
  check (right(first, 6)::int + count <= 1000000)
);
create index lease_account on cases.lease (county, account_id, first);
comment on table cases.lease is 'A range of case numbers that one computer of a counter gives out by itself.';
comment on column cases.lease.node_id is 'The office whose cases may bear them.';
comment on column cases.lease.first is 'The first number; the others follow it.';
comment on column cases.lease.count is 'How many numbers.';
comment on column cases.lease.at is 'When it was leased: no case with one of its numbers was taken before.';

create table cases.slip (
  county text not null,
  id uuid not null,
  number text not null check (number ~ '^\d{17}$'),
  case_id uuid not null,
  node_id uuid not null,
  taken_on date not null,
  secret_sealed bytea,
  secret_hash bytea,
  primary key (county, id)
);
create index slip_id on cases.slip (id);
create index slip_number on cases.slip (county, number);
create index slip_case on cases.slip (case_id);
comment on table cases.slip is 'A receipt of a counter that leads to a case of another number: it was applied for twice, the number was used twice, or the person lives in another county.';
comment on column cases.slip.county is 'That of its number.';
comment on column cases.slip.id is 'The id under which the counter sent the case.';
comment on column cases.slip.number is 'As it stands on the paper.';
comment on column cases.slip.node_id is 'The office that gave it.';
comment on column cases.slip.taken_on is 'The day on the paper.';
comment on column cases.slip.secret_sealed is 'What, with the number, opens the case; found by its keyed hash.';
