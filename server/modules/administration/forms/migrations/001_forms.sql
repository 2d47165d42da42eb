create schema forms;

create table forms.form (
  id uuid primary key,
  node_id uuid not null,
  path text collate "C" not null,
  design jsonb not null,
  revision integer not null,
  live_version integer,
  closes_on date,
  closed_at timestamptz,
  ticket text not null,
  updated_at timestamptz not null
);
create index form_node on forms.form (node_id, updated_at);
create index form_open on forms.form (path) where live_version is not null and closed_at is null;
comment on table forms.form is 'An office''s own form, with its draft.';
comment on column forms.form.path is 'The subtree that may answer. For a department, that of its government.';
comment on column forms.form.design is 'The draft, which may be faulty.';
comment on column forms.form.revision is 'Counts saves of the draft, for optimistic locking.';
comment on column forms.form.live_version is 'The version that new replies use; null until one is released.';
comment on column forms.form.closes_on is 'The last day for replies.';
comment on column forms.form.ticket is 'Admits anonymous replies. Every respondent gets the same value.';

create table forms.version (
  form_id uuid not null references forms.form on delete cascade,
  version integer not null,
  design jsonb not null,
  collection jsonb,
  request_id uuid unique,
  times integer,
  published_at timestamptz not null,
  released_at timestamptz,
  primary key (form_id, version),
  constraint collection_has_request check ((design ->> 'audience' = 'COLLECTION') = (request_id is not null))
);
comment on table forms.version is 'A published design, which never changes.';
comment on column forms.version.collection is 'Purpose, units and schedule of a collection from lower levels.';
comment on column forms.version.request_id is 'The info-request case that approves the collection.';
comment on column forms.version.times is 'The number of due dates of the collection.';
comment on column forms.version.released_at is 'When respondents got it; null for a collection that has not been approved.';

create table forms.reply (
  id uuid primary key,
  form_id uuid not null,
  version integer not null,
  state text not null,
  answers_sealed bytea not null,
  revision integer not null default 1,
  account_id uuid,
  sender_id uuid,
  sender_node_id uuid,
  period date,
  submitted_at timestamptz,
  foreign key (form_id, version) references forms.version,
  constraint anonymous_has_no_sender check (account_id is not null or num_nonnulls(sender_id, sender_node_id, period, submitted_at) = 0)
);
create index reply_form on forms.reply (form_id, id);
create index reply_sender on forms.reply (sender_id, form_id);
comment on table forms.reply is 'A reply to one version of a form. An anonymous one has no sender and no time.';
comment on column forms.reply.id is 'Also the id of its form-approval case. For an anonymous reply, a hash of the client''s id, which may contain a time.';
comment on column forms.reply.answers_sealed is 'The answers as encrypted JSON.';
comment on column forms.reply.account_id is 'The user who last submitted it.';
comment on column forms.reply.sender_id is 'The organisation or agency in whose name it was sent; for a personal reply, the account.';
comment on column forms.reply.sender_node_id is 'That organisation or agency, or the member''s branch at the time.';
comment on column forms.reply.period is 'The due date that it answers, in a periodic collection.';
