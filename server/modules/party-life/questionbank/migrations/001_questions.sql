create schema questionbank;

create table questionbank.question (
  id uuid primary key,
  organisation_id uuid not null,
  usage text not null,
  type text not null,
  topic text not null,
  stem text not null,
  is_retired boolean not null default false,
  fingerprint bytea not null,
  content_hash bytea not null,
  version integer not null default 1,
  position bigint generated always as identity
);
create index question_bank on questionbank.question (organisation_id, position);
create index question_topic on questionbank.question (organisation_id, usage, topic, type) where not is_retired;
create index question_fingerprint on questionbank.question (organisation_id, fingerprint);
comment on table questionbank.question is 'A question of an organisation''s bank. Its content is in questionbank.revision.';
comment on column questionbank.question.usage is 'PRACTICE: phones get its key. EXAM: only organisers do. It never changes.';
comment on column questionbank.question.type is 'Single or multiple choice, true or false, fill-in or essay. It never changes.';
comment on column questionbank.question.topic is 'Free text that groups questions for practice and for drawn papers.';
comment on column questionbank.question.stem is 'The latest text of the question, for search.';
comment on column questionbank.question.is_retired is 'No longer offered. Quizzes and attempts that hold it are unchanged.';
comment on column questionbank.question.fingerprint is 'Hash of usage, type, stem and options, by which an import finds duplicates.';
comment on column questionbank.question.content_hash is 'Hash of the last input, to recognise a repeated request.';
comment on column questionbank.question.position is 'The order in which questions were added.';

create table questionbank.revision (
  question_id uuid not null references questionbank.question,
  version integer not null,
  content jsonb not null,
  author_name text not null,
  saved_at timestamptz not null,
  primary key (question_id, version)
);
comment on table questionbank.revision is 'Every version of a question. A row never changes, so an attempt keeps the question that it was given.';
comment on column questionbank.revision.content is '{type, stem, options, key, explanation}, as in contract/party-life/quiz.ts.';
comment on column questionbank.revision.author_name is 'The user who saved this version.';
