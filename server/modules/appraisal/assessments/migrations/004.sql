alter table assessments.session
  add column item text,
  add column leader_id uuid,
  add column held_seconds integer not null default 0 check (held_seconds >= 0),
  add column running_since timestamptz;
comment on column assessments.session.item is 'Code of the indicator that is being discussed; empty during the reading time.';
comment on column assessments.session.leader_id is 'Account of the expert who leads while the chair is away.';
comment on column assessments.session.held_seconds is 'How long it was really held, without interruptions and without the stretch that is running.';
comment on column assessments.session.running_since is 'When it began or was last resumed; empty unless it is being held.';

alter table assessments.seat add column missed boolean not null default false;
comment on column assessments.seat.missed is 'The office went on without this expert: nothing more is awaited or taken from them.';

create table assessments.step (
  county text not null,
  session_id uuid not null,
  id uuid not null,
  path text collate "C" not null,
  turn integer not null,
  kind text not null,
  at timestamptz not null,
  by_name text not null,
  about_name text,
  reason text,
  primary key (county, session_id, id),
  unique (county, session_id, turn),
  foreign key (county, session_id) references assessments.session on delete cascade
);
comment on table assessments.step is 'What happened to a session, only added to. Its path is that of the assessing organisation.';
comment on column assessments.step.session_id is 'The session.';
comment on column assessments.step.turn is 'Its place among the steps of the session, from 1.';
comment on column assessments.step.kind is 'As sessionSteps in contract/sessions.ts.';
comment on column assessments.step.at is 'By the clock of the platform.';
comment on column assessments.step.by_name is 'Who took it.';
comment on column assessments.step.about_name is 'The expert without whom it went on.';
comment on column assessments.step.reason is 'Why it was interrupted, or went on without somebody.';

create table assessments.pad (
  county text not null,
  session_id uuid not null,
  account_id uuid not null,
  path text collate "C" not null,
  marks jsonb not null,
  reasons jsonb not null,
  primary key (county, session_id, account_id),
  foreign key (county, session_id, account_id) references assessments.seat on delete cascade
);
comment on table assessments.pad is 'What an expert has written down and not given yet, so that another device can go on. Nobody else is ever shown it; it goes when they give.';
comment on column assessments.pad.session_id is 'The session.';
comment on column assessments.pad.marks is 'By indicator, in hundredths.';
comment on column assessments.pad.reasons is 'By indicator.';

create table assessments.note (
  county text not null,
  session_id uuid not null,
  id uuid not null,
  account_id uuid not null,
  path text collate "C" not null,
  code text,
  text text not null,
  at timestamptz not null,
  primary key (county, session_id, id),
  foreign key (county, session_id, account_id) references assessments.seat on delete cascade
);
comment on table assessments.note is 'What an expert noted: their own until all have given their marks, then the panel''s. Its path is that of the assessing organisation.';
comment on column assessments.note.session_id is 'The session.';
comment on column assessments.note.code is 'The indicator it is about.';
comment on column assessments.note.text is 'As it was written.';
comment on column assessments.note.at is 'When it was begun, which is its place in the recording.';

alter table assessments.session add column sample jsonb;
comment on column assessments.session.sample is 'The gatherings that were drawn to be looked at live, with the seed: Sample in contract/sessions.ts. Drawn once.';

create table assessments.opening (
  county text not null,
  session_id uuid not null,
  id uuid not null,
  path text collate "C" not null,
  account_id uuid not null,
  name text not null,
  what jsonb not null,
  at timestamptz not null,
  primary key (county, session_id, id),
  foreign key (county, session_id) references assessments.session on delete cascade
);
comment on table assessments.opening is 'An expert opened evidence. Its path is that of the unit, which sees who looked at what.';
comment on column assessments.opening.session_id is 'The session.';
comment on column assessments.opening.name is 'Of the expert.';
comment on column assessments.opening.what is 'The rows, the record or the picture, in both languages.';
comment on column assessments.opening.at is 'When; opening the same again within the same ten minutes is one opening.';
