create schema activation;

create table activation.code (
  person_id uuid primary key,
  code_hash bytea not null,
  expires_at timestamptz not null,
  wrong_tries integer not null default 0,
  approved boolean not null,
  county text not null,
  issued_by uuid not null,
  issued_by_name text not null
);
comment on table activation.code is 'The one unused activation code of a person. A new one replaces it; using it deletes it.';
comment on column activation.code.person_id is 'A member, or the account of a person who is not on the roster.';
comment on column activation.code.code_hash is 'Keyed hash of mobile number and code together, so a change of number voids the code.';
comment on column activation.code.approved is 'A second person approved it; only then does it open an administrator''s account.';
comment on column activation.code.county is 'Where its use is audited.';

create table activation.reset (
  account_id uuid primary key references platform.account,
  at timestamptz not null
);
comment on table activation.reset is 'The latest reset of an account by two administrators. Sign-ins before it no longer count as use.';
comment on column activation.code.wrong_tries is 'Wrong codes entered for this person since it was issued.';
