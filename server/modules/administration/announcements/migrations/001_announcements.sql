create schema if not exists announcements;

create table announcements.announcement (
  id uuid primary key,
  original_id uuid not null,
  organisation_id uuid not null,
  sender_name text not null,
  state text not null,
  title text not null default '',
  text text not null default '',
  files jsonb not null default '[]',
  due_on date,
  allows_forwarding boolean not null default true,
  corrections jsonb not null default '[]',
  note text not null default '',
  audience jsonb not null,
  roles text[] not null,
  send_at timestamptz,
  reached int not null default 0,
  withdrawal_reason text,
  created_at timestamptz not null default platform.now(),
  content_hash bytea not null,
  version int not null default 1,
  check (state = 'DRAFT' or send_at is not null),
  check ((state = 'WITHDRAWN') = (withdrawal_reason is not null))
);
create index announcement_sender on announcements.announcement (organisation_id, created_at desc, id desc);
create index announcement_original on announcements.announcement (original_id, organisation_id);
create index announcement_scheduled on announcements.announcement (send_at) where state = 'SCHEDULED';
comment on table announcements.announcement is 'A notice (通知公告), or a forward of one. A forward has its own audience and note, and shows the content of the original.';
comment on column announcements.announcement.original_id is 'The row that holds the content; its own id unless it is a forward.';
comment on column announcements.announcement.sender_name is 'The name of the sending organisation at that time.';
comment on column announcements.announcement.due_on is 'The last day to sign.';
comment on column announcements.announcement.corrections is 'The time and note of each correction, oldest first.';
comment on column announcements.announcement.note is 'The comment of the forwarding organisation.';
comment on column announcements.announcement.roles is 'The posts of the audience, repeated here for joins.';
comment on column announcements.announcement.reached is 'The number of recipient rows written so far.';

create table announcements.recipient (
  announcement_id uuid not null,
  organisation_id uuid not null,
  original_id uuid not null,
  must_sign boolean not null,
  primary key (announcement_id, organisation_id)
);
create index recipient_organisation on announcements.recipient (organisation_id, original_id);
comment on table announcements.recipient is 'An organisation that was in the audience when a notice or forward was delivered.';
comment on column announcements.recipient.must_sign is 'False where only ordinary members are addressed.';

create table announcements.receipt (
  original_id uuid not null,
  organisation_id uuid not null,
  signed_at timestamptz,
  signed_by_name text,
  reminded_on date,
  primary key (original_id, organisation_id),
  check ((signed_at is null) = (signed_by_name is null))
);
comment on table announcements.receipt is 'The signature (签收) and latest reminder of an organisation, shared by a notice and all its forwards.';

create table announcements.delivery (
  announcement_id uuid not null references announcements.announcement,
  kind text not null,
  after_id uuid not null,
  queued_at timestamptz not null,
  primary key (announcement_id, kind)
);
comment on table announcements.delivery is 'An unfinished fan-out to inboxes. It is deleted after the last batch.';
comment on column announcements.delivery.after_id is 'The last organisation done, in id order.';
comment on column announcements.delivery.queued_at is 'Renewed after each batch, so that deliveries take turns.';
