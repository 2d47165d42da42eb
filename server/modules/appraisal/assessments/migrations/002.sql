alter table assessments.assessment add column comments_until date, add column consulted integer;
comment on column assessments.assessment.comments_until is 'The last day on which units may comment on the scheme.';
comment on column assessments.assessment.consulted is 'The version with which the last period for comments was opened.';

create table assessments.edition (
  county text not null,
  assessment_id uuid not null,
  number integer not null,
  path text collate "C" not null,
  title text not null,
  scheme jsonb not null,
  changes jsonb not null,
  account_id uuid,
  by_name text not null,
  at timestamptz not null default platform.now(),
  simulation jsonb,
  published_at timestamptz,
  primary key (county, assessment_id, number),
  foreign key (county, assessment_id) references assessments.assessment on delete cascade
);
comment on table assessments.edition is 'Every version of a scheme; the last one holds. Its path is that of the assessing organisation, so no unit reads a draft or how another would stand.';
comment on column assessments.edition.assessment_id is 'The assessment.';
comment on column assessments.edition.number is 'From 1.';
comment on column assessments.edition.title is 'Of the assessment, as it was then.';
comment on column assessments.edition.scheme is 'As assessment.scheme was then.';
comment on column assessments.edition.changes is 'What differs from the version before, units too: a list of {zh, en}.';
comment on column assessments.edition.by_name is 'Who saved it.';
comment on column assessments.edition.simulation is 'What it made of the records of the year before: Simulation in contract/schemes.ts.';
comment on column assessments.edition.published_at is 'When this version was published, if it was.';

create table assessments.comment (
  county text not null,
  id uuid not null,
  session_id uuid not null,
  path text collate "C" not null,
  consulted integer not null,
  text text,
  by_name text not null,
  at timestamptz not null default platform.now(),
  answer text,
  answered_by text,
  primary key (county, id),
  foreign key (county, session_id) references assessments.session on delete cascade
);
create index comment_session on assessments.comment (session_id);
comment on table assessments.comment is 'What a unit said of a scheme before it was published, and the answer. Its path is that of the unit.';
comment on column assessments.comment.session_id is 'The unit in its assessment.';
comment on column assessments.comment.consulted is 'In which period for comments: assessment.consulted as it was then.';
comment on column assessments.comment.text is 'Empty where the unit said that it has no comment.';
comment on column assessments.comment.by_name is 'Who said it.';
comment on column assessments.comment.answer is 'Of the assessing organisation; given once.';
comment on column assessments.comment.answered_by is 'Who answered.';
