create schema persons;

create table persons.person (
  id uuid primary key,
  name text not null check (length(name) between 1 and 60),
  identity_sealed bytea,
  identity_hash bytea,
  proven_on date,
  counties text[] not null default '{}',
  check ((identity_sealed is null) = (identity_hash is null))
);
create unique index person_identity on persons.person (identity_hash) where proven_on is not null;
comment on table persons.person is 'One record for each natural person, which accounts and cases refer to. It never says whether somebody is a member of anything.';
comment on column persons.person.identity_sealed is '公民身份号码, AES-256-GCM; found by identity_hash (HMAC). Empty until it is said.';
comment on column persons.person.proven_on is 'The day on which an office saw the identity card; without it the number is what the person said.';
comment on column persons.person.counties is 'Counties that have kept a case of theirs: who looked at it stands in the audit there, also once it is erased.';
