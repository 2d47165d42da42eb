create schema admission;

create table admission.way (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  member_id uuid not null,
  organisation_id uuid not null,
  path text collate "C" not null,
  state text not null,
  ask_on date,
  admitted_on date,
  closed_on date,
  primary key (county, id)
);
create unique index way_once on admission.way (county, member_id) where closed_on is null;
create index way_member on admission.way (member_id);
create index way_path on admission.way (path);
create index way_organisation on admission.way (organisation_id, ask_on) where closed_on is null;
comment on table admission.way is 'Whose admission the case with the same id is. What was said in it stays sealed in the case.';
comment on column admission.way.member_id is 'The record of the person, which they have from their application on.';
comment on column admission.way.state is 'That of the case.';
comment on column admission.way.ask_on is 'Where no time runs: the day from which the branch has the next step on its first page.';
comment on column admission.way.admitted_on is 'Day of the meeting, once the admission was approved in this very case: it counts against the quota of that year.';
comment on column admission.way.closed_on is 'That of the case.';

create table admission.book (
  county text not null check (county ~ '^\d{6}$'),
  number text collate "C" not null check (number ~ '^\d{4,15}$'),
  organisation_id uuid not null,
  member_id uuid,
  issued_on date,
  spoilt_on date,
  primary key (county, number),
  check ((member_id is null) = (issued_on is null)),
  check (spoilt_on is null or issued_on is not null)
);
create index book_stock on admission.book (organisation_id, number);
create index book_number on admission.book (number);
create index book_member on admission.book (member_id) where member_id is not null;
comment on table admission.book is '入党志愿书: each numbered book that a committee has received. It is issued once.';
comment on column admission.book.number is 'As it is printed on the book.';
comment on column admission.book.member_id is 'To whom it was issued.';
comment on column admission.book.issued_on is 'The day on which that was written down.';
comment on column admission.book.spoilt_on is 'From this day it is void: spoilt, lost, or the admission was not completed.';

create table admission.quota (
  county text not null check (county ~ '^\d{6}$'),
  organisation_id uuid not null,
  year integer not null,
  planned integer not null check (planned >= 0),
  primary key (county, organisation_id, year)
);
create index quota_organisation on admission.quota (organisation_id, year);
comment on table admission.quota is '发展党员计划: how many an organisation and those below it are to admit in a year, set by a superior. It is shown and refuses nothing.';
comment on column admission.quota.year is 'Of the meetings that admit.';
comment on column admission.quota.planned is 'People.';

create function admission.records_of(of_account uuid) returns setof uuid
language sql stable security definer set search_path = pg_catalog as $$
  select a.subject_id from platform.account a where a.id = of_account and a.subject_id is not null
  union select m.id from platform.account a join members.member m on m.phone_hash = a.phone_hash and m.name = a.name
  where a.id = of_account and a.subject_id is null
$$;
comment on function admission.records_of is 'The record of whoever signs in. An applicant has no account of a member yet, and is known by the number they have proved together with their name.';
