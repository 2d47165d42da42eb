create schema assessments;

create table assessments.assessment (
  county text not null,
  id uuid not null,
  organisation_id uuid not null,
  organisation_name text not null,
  path text collate "C" not null,
  year integer not null,
  title text not null,
  state text not null,
  scheme jsonb not null,
  version integer not null default 1,
  primary key (county, id),
  unique (county, organisation_id, year)
);
comment on table assessments.assessment is 'What an organisation assesses those below it by, once a year. Everything of it lies in the county of that organisation.';
comment on column assessments.assessment.organisation_name is 'As it was called when the assessment was drafted.';
comment on column assessments.assessment.year is 'Whose records count.';
comment on column assessments.assessment.title is 'Such as 2026年度基层党建考核.';
comment on column assessments.assessment.state is 'From BEGUN on the scheme is locked.';
comment on column assessments.assessment.scheme is 'Indicators, bands and caps: Scheme in contract/assessments.ts.';

create table assessments.session (
  county text not null,
  id uuid not null,
  assessment_id uuid not null,
  unit_id uuid not null,
  unit_name text not null,
  area_code text not null,
  path text collate "C" not null,
  state text not null default 'WAITING',
  panel integer,
  room integer,
  starts_at timestamptz,
  minutes integer,
  measured jsonb,
  version integer not null default 1,
  primary key (county, id),
  unique (county, assessment_id, unit_id),
  foreign key (county, assessment_id) references assessments.assessment
);
create index session_unit on assessments.session (unit_id);
create index session_path on assessments.session (path);
comment on table assessments.session is 'One unit in one assessment, and the sitting in which a panel assesses it. Its path is that of the unit; its video room has the same id.';
comment on column assessments.session.unit_id is 'The organisation that is assessed.';
comment on column assessments.session.unit_name is 'Its short name.';
comment on column assessments.session.area_code is 'Where it lies: units are listed by this, never by a result.';
comment on column assessments.session.state is 'As sessionStates in contract/assessments.ts.';
comment on column assessments.session.panel is 'Number of its panel, from 1; null until they are drawn.';
comment on column assessments.session.room is 'Number of the room in the command centre, from 1.';
comment on column assessments.session.starts_at is 'When the reading time begins; null until it is scheduled.';
comment on column assessments.session.minutes is 'Its stated length, reading time included.';
comment on column assessments.session.measured is 'What the records showed when it began, by indicator: Measured in rules/scoring.ts.';

create table assessments.seat (
  county text not null,
  session_id uuid not null,
  account_id uuid not null,
  path text collate "C" not null,
  name text not null,
  chairs boolean not null default false,
  recused_at timestamptz,
  primary key (county, session_id, account_id),
  foreign key (county, session_id) references assessments.session on delete cascade
);
create index seat_account on assessments.seat (account_id);
comment on table assessments.seat is 'An expert in the panel of a session. Its path is that of the unit, which may know who assesses it.';
comment on column assessments.seat.session_id is 'The session.';
comment on column assessments.seat.chairs is 'Leads the panel 组长.';
comment on column assessments.seat.recused_at is 'When the expert stood aside 回避; from then on nothing they gave counts.';

create table assessments.score (
  county text not null,
  id uuid not null,
  session_id uuid not null,
  account_id uuid not null,
  path text collate "C" not null,
  turn integer not null,
  marks jsonb not null,
  reasons jsonb not null default '{}',
  given_at timestamptz not null default now(),
  primary key (county, id),
  unique (county, session_id, account_id, turn),
  foreign key (county, session_id, account_id) references assessments.seat
);
comment on table assessments.score is 'What an expert gave. Only added to: a change in calibration is a new row. Its path is that of the assessing organisation, so no unit can read it.';
comment on column assessments.score.session_id is 'The session.';
comment on column assessments.score.turn is '1 for what was given alone; each change counts on.';
comment on column assessments.score.marks is 'By indicator, in hundredths from 0 to 10000.';
comment on column assessments.score.reasons is 'By indicator: why it is 0, 100, far from the others, or changed.';
comment on column assessments.score.given_at is 'When the platform received it.';
