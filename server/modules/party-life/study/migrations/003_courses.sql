alter table study.pack add column topic text not null default '';
comment on column study.pack.topic is 'Free text that groups courses on the phone.';
comment on column study.pack.parts is 'The chapters in order, as Part in contract/party-life/study.ts. Older ones lack document, assetId, questions and attachments.';
create index pack_id on study.pack (id);

create table study.document (
  file_id uuid primary key,
  pages jsonb not null
);
comment on table study.document is 'The pages of an uploaded PDF as pictures, because many phones cannot show a PDF.';
comment on column study.document.pages is '[{id, mediaType, bytes, sha256, text}]: a stored file and the text of each page.';

create table study.progress (
  member_id uuid not null,
  pack_id uuid not null,
  part_ids uuid[] not null,
  primary key (member_id, pack_id)
);
comment on table study.progress is 'The chapters that a member has finished, without times or answers. Only that member can read it.';
comment on column study.progress.part_ids is 'The finished chapters.';
alter table study.progress enable row level security;
create policy own on study.progress to yigongli_app using (
  member_id = any ((select nullif(current_setting('app.self', true), '')::uuid[])::uuid[]));
create policy jobs on study.progress to yigongli_jobs using (true);

create table study.completion (
  member_id uuid not null,
  pack_id uuid not null,
  title text not null,
  minutes integer not null,
  completed_on date not null,
  is_required boolean not null,
  primary key (member_id, pack_id)
);
create index completion_pack on study.completion (pack_id);
comment on table study.completion is '网络学习: a course that a member has completed. It counts once.';
comment on column study.completion.minutes is 'The nominal length of the course on that day, not the time that the member took.';
comment on column study.completion.completed_on is 'The day on which the last chapter was finished, also if the phone was offline.';
comment on column study.completion.is_required is 'The course was assigned to the member on that day. Only then does the branch''s ledger show it.';
alter table study.completion enable row level security;
create policy scope on study.completion to yigongli_app using (
  member_id = any ((select nullif(current_setting('app.self', true), '')::uuid[])::uuid[])
  or exists (select from members.member m where m.id = member_id));
create policy jobs on study.completion to yigongli_jobs using (true);

create table study.assignment (
  id uuid primary key,
  organisation_id uuid not null,
  title text not null,
  audience text not null,
  pack_ids uuid[] not null,
  due_on date,
  is_ended boolean not null,
  created_at timestamptz not null,
  version integer not null default 1
);
create index assignment_organisation on study.assignment (organisation_id, created_at desc, id);
comment on table study.assignment is 'Required courses for all members below an organisation, or for the holders of one post.';
comment on column study.assignment.audience is 'Decided by each member''s current posts, so a new secretary gets the path without an entry.';
comment on column study.assignment.pack_ids is 'The courses, in order.';
comment on column study.assignment.due_on is 'Null for a standing learning path.';
comment on column study.assignment.is_ended is 'No longer required.';
