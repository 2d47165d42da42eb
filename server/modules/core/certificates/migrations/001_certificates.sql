create schema certificates;

create table certificates.edition (
  county text not null check (county ~ '^\d{6}$'),
  case_id uuid not null,
  edition integer not null check (edition >= 1),
  place integer not null check (place >= 0),
  office text not null,
  issued_at timestamptz not null,
  state text not null default 'VALID' check (state in ('VALID', 'REPLACED', 'TAKEN_BACK')),
  ended_on date,
  act_id uuid,
  reason bytea,
  primary key (county, case_id, edition),
  unique (county, place),
  check ((state = 'VALID') = (ended_on is null))
);
create unique index edition_valid on certificates.edition (county, case_id) where state = 'VALID';
create index edition_ended on certificates.edition (county, place) include (state) where state <> 'VALID';
comment on table certificates.edition is '证照: each edition of the certificate of a case that was handed out or acted on. No names: what it says is read from the case.';
comment on column certificates.edition.edition is '1, and one more each time it is issued again.';
comment on column certificates.edition.place is 'Its place in the status lists of the county, counted through all of them.';
comment on column certificates.edition.office is 'The issuing office, as it was called when this edition was first handed out.';
comment on column certificates.edition.issued_at is 'Of the first edition, when the case came into the state that gives it.';
comment on column certificates.edition.state is 'As the status list tells it; whether it has expired follows from the case.';
comment on column certificates.edition.ended_on is 'The day on which it was replaced or taken back.';
comment on column certificates.edition.act_id is 'The act that ended it, so that it counts once; empty where the end of the case did.';
comment on column certificates.edition.reason is 'Why it was ended, under the key of the case: erased with it.';
