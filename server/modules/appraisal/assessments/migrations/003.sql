create table assessments.expert (
  county text not null,
  assessment_id uuid not null,
  account_id uuid not null,
  path text collate "C" not null,
  member_id uuid not null,
  post_id uuid not null,
  name text not null,
  about text not null default '',
  fields text[] not null default '{}',
  state text not null default 'INVITED',
  away jsonb not null default '[]',
  invited_at timestamptz not null default now(),
  version integer not null default 1,
  primary key (county, assessment_id, account_id),
  foreign key (county, assessment_id) references assessments.assessment on delete cascade
);
comment on table assessments.expert is 'Somebody in the pool from which the panels of an assessment are drawn. Its path is that of the assessing organisation.';
comment on column assessments.expert.post_id is 'The post EXPERT that came with the invitation.';
comment on column assessments.expert.about is 'Where they work, as the register of experts or their branch says.';
comment on column assessments.expert.fields is 'What they know: expertFields in contract/panels.ts.';
comment on column assessments.expert.state is 'Whoever has not LEFT may be drawn.';
comment on column assessments.expert.away is 'When they cannot sit: [{from, until}], without a reason or a place.';
comment on column assessments.expert.invited_at is 'When they were last invited.';

create table assessments.conflict (
  county text not null,
  assessment_id uuid not null,
  account_id uuid not null,
  unit_id uuid not null,
  path text collate "C" not null,
  ground text not null,
  by_name text not null,
  declared_at timestamptz not null default now(),
  primary key (county, assessment_id, account_id, unit_id),
  foreign key (county, assessment_id, account_id) references assessments.expert on delete cascade
);
comment on table assessments.conflict is 'A unit that an expert must not assess 回避, as it was declared. Never taken back. What the records show is not kept here.';
comment on column assessments.conflict.unit_id is 'The unit.';
comment on column assessments.conflict.ground is 'Of which kind it is; no relative is named.';
comment on column assessments.conflict.by_name is 'Who declared it: the expert, or somebody of the office.';
comment on column assessments.conflict.declared_at is 'When.';

create table assessments.draw (
  county text not null,
  id uuid not null,
  assessment_id uuid not null,
  turn integer not null,
  asked jsonb not null,
  panels jsonb not null,
  reason text not null,
  by_name text not null,
  at timestamptz not null default now(),
  is_published boolean not null default false,
  primary key (county, id),
  unique (county, assessment_id, turn),
  foreign key (county, assessment_id) references assessments.assessment on delete cascade
);
comment on table assessments.draw is 'A draw of panels 抽签. The last one holds; those before it stay, and are published with it.';
comment on column assessments.draw.turn is '1 for the first; each drawing again counts on.';
comment on column assessments.draw.asked is 'Seed and lists: DrawAsked in rules/panels.ts.';
comment on column assessments.draw.panels is 'What came out: Panel in rules/panels.ts.';
comment on column assessments.draw.reason is 'Why it was drawn again; empty for the first.';
comment on column assessments.draw.by_name is 'Who drew.';
comment on column assessments.draw.at is 'When.';
comment on column assessments.draw.is_published is 'The schedule was announced: seed and lists are shown, and not only the hash of the seed.';

create table assessments.vacancy (
  county text not null,
  session_id uuid not null,
  left_id uuid not null,
  path text collate "C" not null,
  field text,
  seed text not null,
  among jsonb not null default '[]',
  drawn_id uuid,
  at timestamptz not null default now(),
  version integer not null default 1,
  primary key (county, session_id, left_id),
  foreign key (county, session_id, left_id) references assessments.seat on delete cascade
);
comment on table assessments.vacancy is 'A seat that was left, and the lot by which it is filled. Its path is that of the assessing organisation.';
comment on column assessments.vacancy.session_id is 'The session.';
comment on column assessments.vacancy.left_id is 'Account of the expert who stood aside or left.';
comment on column assessments.vacancy.field is 'What the seat asks to be known, if anything.';
comment on column assessments.vacancy.seed is 'Of the lot.';
comment on column assessments.vacancy.among is 'Who was in the lot: Expert in rules/panels.ts.';
comment on column assessments.vacancy.drawn_id is 'Account of who was drawn; null while there is nobody.';
comment on column assessments.vacancy.at is 'When it was left.';

create table assessments.plan (
  county text not null,
  assessment_id uuid not null,
  frame jsonb not null,
  former jsonb not null,
  placed jsonb not null,
  primary key (county, assessment_id),
  foreign key (county, assessment_id) references assessments.assessment on delete cascade
);
comment on table assessments.plan is 'The schedule as the office works on it. When it is announced, times and rooms are written to the sessions.';
comment on column assessments.plan.frame is 'Days, hours, lengths and rooms: Frame in contract/panels.ts.';
comment on column assessments.plan.former is 'How many days and experts it took in former years, to compare with.';
comment on column assessments.plan.placed is 'Room and start of each unit: Placed in rules/sittings.ts.';

alter table assessments.session
  add column reading_minutes integer not null default 0,
  add column away jsonb not null default '[]',
  add column announced_at timestamptz,
  add column is_confirmed boolean not null default false;
comment on column assessments.session.reading_minutes is 'So many of its minutes the panel reads, before the unit joins.';
comment on column assessments.session.away is 'When the unit cannot be there: [{from, until}].';
comment on column assessments.session.announced_at is 'When its people were last told of its time.';
comment on column assessments.session.is_confirmed is 'The unit has said that it will be there at that time.';
