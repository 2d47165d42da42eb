create table assessments.finding (
  county text not null,
  id uuid not null,
  session_id uuid not null,
  path text collate "C" not null,
  place integer not null,
  code text not null,
  value integer not null check (value between 0 and 10000),
  reason text not null,
  by_appeal boolean not null,
  account_id uuid not null,
  by_name text not null,
  found_at timestamptz not null default now(),
  primary key (county, id),
  unique (county, session_id, place),
  foreign key (county, session_id) references assessments.session
);
comment on table assessments.finding is 'What the office found for an indicator without a formula, or what an appeal made of any indicator. Only added to; the last for an indicator holds.';
comment on column assessments.finding.session_id is 'The session.';
comment on column assessments.finding.place is 'Counts the findings of a session, from 1.';
comment on column assessments.finding.code is 'The indicator.';
comment on column assessments.finding.value is 'In hundredths: a share, or what is deducted or added; 1 for a veto that holds.';
comment on column assessments.finding.reason is 'The unit reads it.';
comment on column assessments.finding.by_appeal is 'An appeal was upheld; the finding has the id of its case.';
comment on column assessments.finding.by_name is 'Who found it.';
comment on column assessments.finding.found_at is 'When.';

create table assessments.result (
  county text not null,
  session_id uuid not null,
  number integer not null,
  path text collate "C" not null,
  feedback jsonb not null,
  rests_on jsonb not null,
  account_id uuid not null,
  by_name text not null,
  told_at timestamptz not null,
  primary key (county, session_id, number),
  foreign key (county, session_id) references assessments.session
);
comment on table assessments.result is 'A result as a unit was told it. Never changed: what changes is told as the next version.';
comment on column assessments.result.session_id is 'The session.';
comment on column assessments.result.number is 'Of the version, from 1.';
comment on column assessments.result.feedback is 'Feedback in contract/results.ts. It holds no mark of a single expert.';
comment on column assessments.result.rests_on is 'How many scores, recusals and findings there were. All three only grow, so another number means that something has changed.';
comment on column assessments.result.by_name is 'Who told it.';
comment on column assessments.result.told_at is 'From this day the time to appeal runs.';

create policy unchanged on assessments.finding as restrictive for update to yigongli_app using (false);
create policy kept on assessments.finding as restrictive for delete to yigongli_app using (false);
create policy unchanged on assessments.result as restrictive for update to yigongli_app using (false);
create policy kept on assessments.result as restrictive for delete to yigongli_app using (false);

create table assessments.acceptance (
  county text not null,
  session_id uuid not null,
  number integer not null,
  path text collate "C" not null,
  by_name text not null,
  accepted_at timestamptz not null default now(),
  primary key (county, session_id, number),
  foreign key (county, session_id, number) references assessments.result
);
comment on table assessments.acceptance is 'A unit has no objection to a version of its result, which ends the time to appeal.';
comment on column assessments.acceptance.session_id is 'The session.';
comment on column assessments.acceptance.number is 'The version.';
comment on column assessments.acceptance.by_name is 'Who said so for the unit.';
comment on column assessments.acceptance.accepted_at is 'When.';

create table assessments.appeal (
  county text not null,
  id uuid not null,
  session_id uuid not null,
  number integer not null,
  path text collate "C" not null,
  code text not null,
  grounds text not null,
  state text not null,
  opened_at timestamptz not null default now(),
  due_on date,
  reason text,
  by_name text,
  primary key (county, id),
  foreign key (county, session_id, number) references assessments.result
);
create index appeal_session on assessments.appeal (session_id);
comment on table assessments.appeal is 'An appeal against one line of a result, as its case stands; it has the id of that case.';
comment on column assessments.appeal.session_id is 'The session.';
comment on column assessments.appeal.number is 'The version it is against.';
comment on column assessments.appeal.code is 'The indicator.';
comment on column assessments.appeal.grounds is 'What the unit says.';
comment on column assessments.appeal.state is 'That of its case.';
comment on column assessments.appeal.opened_at is 'When it was made.';
comment on column assessments.appeal.due_on is 'By when it is decided; null once it has ended.';
comment on column assessments.appeal.reason is 'Of the decision.';
comment on column assessments.appeal.by_name is 'Who decided it.';

create table assessments.mending (
  county text not null,
  id uuid not null,
  session_id uuid not null,
  path text collate "C" not null,
  code text not null,
  state text not null,
  done text,
  primary key (county, id),
  foreign key (county, session_id) references assessments.session
);
create index mending_session on assessments.mending (session_id);
comment on table assessments.mending is 'Something a unit puts right that no records can show, as its case stands; it has the id of that case.';
comment on column assessments.mending.session_id is 'The session.';
comment on column assessments.mending.code is 'The indicator.';
comment on column assessments.mending.state is 'That of its case.';
comment on column assessments.mending.done is 'What the unit has reported.';
