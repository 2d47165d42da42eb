create table persons.death (
  id uuid primary key,
  identity_sealed bytea not null,
  identity_hash bytea not null,
  recorded_on date not null
);
create index death_identity on persons.death (identity_hash);
comment on table persons.death is 'A record that says that a person has died. The row is deleted when that record is revoked or corrected.';
comment on column persons.death.id is 'The member whose membership ended by death, or the granted case that names the deceased.';
comment on column persons.death.recorded_on is 'The day on which the platform learnt of it, not the day of death.';

create table persons.deceased (
  id uuid not null,
  death_id uuid not null references persons.death on delete cascade,
  primary key (id, death_id)
);
create index deceased_death on persons.deceased (death_id);
comment on table persons.deceased is 'The member records, person records and accounts that a death is about.';

create table persons.follow_up (
  death_id uuid not null references persons.death on delete cascade,
  reference text not null,
  record_id uuid not null,
  node_id uuid not null,
  primary key (death_id, reference, record_id, node_id)
);
create index follow_up_node on persons.follow_up (node_id);
comment on table persons.follow_up is 'An open record of a dead person, about which an office must decide. The office has a task while the record is open.';
comment on column persons.follow_up.reference is 'The table and column whose declaration asks for the decision.';
