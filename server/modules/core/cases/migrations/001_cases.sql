create schema cases;

create table cases.case (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  number text not null check (number ~ '^\d{17}$'),
  procedure text not null,
  version integer not null,
  state text not null,
  area_code text not null check (area_code ~ '^\d{12}$'),
  applicant_id uuid,
  opened_on date not null,
  due_on date,
  look_on date,
  unpublished integer,
  closed_on date,
  entries integer not null default 0,
  key_sealed bytea,
  secret_sealed bytea,
  secret_hash bytea,
  primary key (county, id),
  unique (county, number)
);
create index case_id on cases.case (id);
create index case_applicant on cases.case (applicant_id, opened_on desc);
create index case_unpublished on cases.case (unpublished) where closed_on is null and unpublished is not null;
create index case_look on cases.case (look_on) where closed_on is null;
comment on table cases.case is 'What somebody asked for and where it stands. No names and no answers.';
comment on column cases.case.procedure is 'Code of its definition in procedures/.';
comment on column cases.case.entries is 'How many steps were taken, the opening among them.';
comment on column cases.case.applicant_id is 'The natural person who asks, persons.person.';
comment on column cases.case.due_on is 'When the whole is promised to be done, derived from the entries; empty while the clock stands still.';
comment on column cases.case.unpublished is 'The year whose holidays were not published when due days were reckoned; they are reckoned again once it is.';
comment on column cases.case.look_on is 'The day on which a time has run out and the machine has to look.';
comment on column cases.case.key_sealed is 'Key of the answers of this case, sealed; to erase a case is to destroy it.';
comment on column cases.case.secret_sealed is 'What, with the number, opens this case to whoever holds the receipt; found by its keyed hash.';

create table cases.turn (
  county text not null,
  id uuid not null,
  case_id uuid not null,
  side text not null,
  node_id uuid,
  path text collate "C",
  person_id uuid,
  since date not null,
  due_on date,
  done_on date,
  raised boolean not null default false,
  first boolean not null default true,
  head boolean not null default false,
  primary key (county, id),
  check ((node_id is null) = (path is null))
);
create index turn_case on cases.turn (county, case_id);
create index turn_waiting on cases.turn (node_id, coalesce(due_on, '9999-12-31'::date), case_id) where done_on is null and node_id is not null;
create index turn_office on cases.turn (node_id, since desc, case_id) where first and node_id is not null;
create index turn_person on cases.turn (person_id) where person_id is not null;
comment on table cases.turn is 'Each side that has to act in a case, or had to: it may look. Worklists, tasks and row-level security read it.';
comment on column cases.turn.side is 'The side of the definition that is waited for.';
comment on column cases.turn.since is 'The day on which it began to wait.';
comment on column cases.turn.node_id is 'The office; empty for the applicant.';
comment on column cases.turn.path is 'Path of the office.';
comment on column cases.turn.first is 'The first of this office, or of the applicant, in this case: a list shows each case once.';
comment on column cases.turn.head is 'Only the head of the office may act.';
comment on column cases.turn.raised is 'Somebody one level above has it now, because time ran out.';

create table cases.entry (
  county text not null,
  id uuid not null,
  case_id uuid not null,
  place integer not null,
  step text not null,
  side text not null,
  node_id uuid,
  account_id uuid,
  on_day date not null,
  at timestamptz not null default platform.now(),
  state text not null,
  answers bytea,
  primary key (county, id),
  unique (county, case_id, place),
  foreign key (county, case_id) references cases.case (county, id)
);
comment on table cases.entry is 'The time line of a case: one row a step, with what was answered.';
comment on column cases.entry.step is 'The step of the definition; open: the opening.';
comment on column cases.entry.side is 'Who took it, by the sides of the definition.';
comment on column cases.entry.place is 'Its place in the time line, the opening 1.';
comment on column cases.entry.account_id is 'Who took the step; empty for the machine.';
comment on column cases.entry.answers is 'Answers as JSON under the key of the case.';

create table cases.concerned (
  county text not null,
  case_id uuid not null,
  field text not null,
  name text collate "C" not null,
  identity_sealed bytea not null,
  identity_hash bytea not null,
  phone_sealed bytea,
  phone_hash bytea,
  primary key (county, case_id, field),
  foreign key (county, case_id) references cases.case (county, id)
);
create index concerned_name on cases.concerned (county, name, case_id);
create index concerned_identity on cases.concerned (identity_hash);
create index concerned_phone on cases.concerned (phone_hash) where phone_hash is not null;
comment on table cases.concerned is 'Whom a case is about, so that it is found by name, identity number or telephone. Personal data: row-level security.';
comment on column cases.concerned.field is 'The question that was answered with this person.';

create function cases.alike(hashes bytea[], of_procedure text, of_case uuid) returns setof text
language sql stable security definer set search_path = pg_catalog as $$
  select distinct k.number from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id
  where c.identity_hash = any (hashes) and k.procedure = of_procedure and k.id <> of_case and k.closed_on is null order by 1 limit 5
$$;
comment on function cases.alike is 'Numbers of other open cases of the same person for the same thing, in whatever county. Never says whose.';

create function cases.sees(in_county text, of_case uuid) returns boolean language sql stable as $$
  select of_case = nullif(current_setting('app.record', true), '')::uuid or exists (
    select from cases.turn t where t.county = in_county and t.case_id = of_case and (
      (t.path >= nullif(current_setting('app.scope', true), '') and t.path < left(nullif(current_setting('app.scope', true), ''), -1) || '0')
      or t.person_id = any (nullif(current_setting('app.self', true), '')::uuid[])))
$$;
comment on function cases.sees is 'May whoever asks see this case: in the scope of their post, as the person it is of, or by its secret?';

alter table cases.entry enable row level security;
create policy seen on cases.entry to yigongli_app using (cases.sees(county, case_id)) with check (true);
create policy jobs on cases.entry to yigongli_jobs using (true);
alter table cases.concerned enable row level security;
create policy seen on cases.concerned to yigongli_app using (cases.sees(county, case_id)) with check (true);
create policy jobs on cases.concerned to yigongli_jobs using (true);
