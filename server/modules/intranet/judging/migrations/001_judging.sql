create schema judging;

create table judging.application (
  county text not null,
  id uuid not null,
  path text collate "C" not null,
  state text not null,
  due_on date,
  arrived_at timestamptz not null default platform.now(),
  said_sealed bytea not null,
  text_sealed bytea,
  primary key (county, id)
);
create index application_path on judging.application (path, arrived_at);
comment on table judging.application is 'An application of a talent that came in to be judged. Its id is that of its case outside.';
comment on column judging.application.state is 'Where its review stands.';
comment on column judging.application.due_on is 'By when the applicant was promised a result.';
comment on column judging.application.arrived_at is 'When its package was entered.';
comment on column judging.application.said_sealed is 'What came in, as JSON. Of one that was withdrawn, only its number and track stay.';
comment on column judging.application.text_sealed is 'What reviewers read; null until the office has blinded it.';

create table judging.seat (
  county text not null,
  id uuid not null default gen_random_uuid(),
  path text collate "C" not null,
  application_id uuid not null,
  account_id uuid not null,
  verdict text,
  opinion_sealed bytea,
  primary key (county, id),
  unique (county, application_id, account_id),
  foreign key (county, application_id) references judging.application
);
create index seat_account on judging.seat (account_id);
comment on table judging.seat is 'A reviewer of an application. They know it by the id of their seat alone, which nobody else has.';
comment on column judging.seat.verdict is 'Null while they are waited for.';
comment on column judging.seat.opinion_sealed is 'Their reasons, for the head.';

create table judging.reviewer (
  county text not null,
  path text collate "C" not null,
  account_id uuid not null,
  declared_sealed bytea not null,
  primary key (county, path, account_id)
);
comment on table judging.reviewer is 'What an expert of an office has declared. Without it they get no seat.';
comment on column judging.reviewer.declared_sealed is 'Their unit, and the people and units that they have ties to, as JSON.';
