create schema rooms;

create table rooms.room (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  organisation_id uuid not null,
  kind text not null,
  subject_id uuid not null,
  title text not null,
  href text not null,
  opened_at timestamptz not null,
  ended_at timestamptz,
  recording_since timestamptz,
  recording_seat_id uuid,
  shown_id uuid,
  primary key (county, id)
);
create index room_id on rooms.room (id);
create index room_open on rooms.room (opened_at) where ended_at is null;
comment on table rooms.room is 'A video room.';
comment on column rooms.room.organisation_id is 'The organisation or agency whose it is; of a call, the one that was called.';
comment on column rooms.room.kind is 'What it is a room of: a call, or a kind of record that another module keeps and says who may enter.';
comment on column rooms.room.subject_id is 'That record; of a call, the account that made it.';
comment on column rooms.room.href is 'The page on which it is entered.';
comment on column rooms.room.opened_at is 'When it was opened, or last opened again.';
comment on column rooms.room.recording_since is 'Since when those who consent are recorded; empty while nobody is.';
comment on column rooms.room.recording_seat_id is 'The host who began it.';
comment on column rooms.room.shown_id is 'The picture that is shown to everybody.';

create table rooms.seat (
  county text not null,
  room_id uuid not null,
  id uuid not null,
  account_id uuid,
  invitation_id uuid,
  name text not null,
  part text not null,
  since timestamptz not null,
  consents boolean,
  consented_at timestamptz,
  removed boolean not null default false,
  primary key (county, room_id, id),
  foreign key (county, room_id) references rooms.room
);
create index seat_since on rooms.seat (since);
comment on table rooms.seat is 'Somebody who was let into a room. Who both watches and takes part has two.';
comment on column rooms.seat.account_id is 'Empty for a guest.';
comment on column rooms.seat.invitation_id is 'By which a guest came.';
comment on column rooms.seat.name is 'Of a guest, what they typed.';
comment on column rooms.seat.part is 'As the record that the room is of said when they last entered.';
comment on column rooms.seat.since is 'When they were first let in; a guest reads nothing that was written before.';
comment on column rooms.seat.consents is 'To the recording that runs; empty until they answer, and again when it stops.';
comment on column rooms.seat.consented_at is 'When they first consented to a recording here; without it none of them is kept.';
comment on column rooms.seat.removed is 'A host has taken them out; they stay out until one lets them in again.';

create table rooms.span (
  county text not null,
  room_id uuid not null,
  id uuid not null,
  seat_id uuid not null,
  came_at timestamptz not null,
  went_at timestamptz,
  primary key (county, room_id, id),
  foreign key (county, room_id, seat_id) references rooms.seat on delete cascade
);
comment on table rooms.span is 'From coming to going, in one room. It is read for that room alone and never added up.';
comment on column rooms.span.came_at is 'When sound and picture were connected.';
comment on column rooms.span.went_at is 'When they were last heard; empty while they are there.';

create table rooms.message (
  county text not null,
  room_id uuid not null,
  id uuid not null,
  at timestamptz not null,
  seat_id uuid,
  text jsonb not null,
  primary key (county, room_id, id),
  foreign key (county, room_id) references rooms.room
);
create index message_at on rooms.message (at);
comment on table rooms.message is 'What was written in a room, and what the room announced.';
comment on column rooms.message.seat_id is 'Who wrote it; empty for an announcement.';
comment on column rooms.message.text is 'In both languages; what a person wrote is the same in both.';

create table rooms.picture (
  county text not null,
  room_id uuid not null,
  id uuid not null,
  at timestamptz not null,
  use text not null,
  seat_id uuid not null,
  by_name text not null,
  of_name text not null,
  of_account_id uuid,
  primary key (county, room_id, id),
  foreign key (county, room_id) references rooms.room
);
create index picture_at on rooms.picture (at);
comment on table rooms.picture is 'A picture that was shown in a room or taken there; the file has the same id.';
comment on column rooms.picture.use is 'A document goes when the room ends; evidence is kept as long as a recording.';
comment on column rooms.picture.seat_id is 'Who showed or took it.';
comment on column rooms.picture.by_name is 'Their name.';
comment on column rooms.picture.of_name is 'Whose camera it shows; empty for a document.';
comment on column rooms.picture.of_account_id is 'Their account: they may see it, and see who did.';

create table rooms.recording (
  county text not null,
  room_id uuid not null,
  id uuid not null,
  account_id uuid,
  name text not null,
  started_at timestamptz not null,
  seconds real not null,
  primary key (county, room_id, id),
  foreign key (county, room_id) references rooms.room
);
create index recording_started on rooms.recording (started_at);
comment on table rooms.recording is 'Sound and picture of one person who consented, for one stretch; the file has the same id.';
comment on column rooms.recording.account_id is 'Who is in it: they may see it, and see who did. Empty for a guest.';
comment on column rooms.recording.seconds is 'How long it plays.';

create table rooms.invitation (
  county text not null,
  room_id uuid not null,
  id uuid not null,
  by_name text not null,
  until timestamptz not null,
  primary key (county, room_id, id),
  foreign key (county, room_id) references rooms.room
);
create index invitation_until on rooms.invitation (until);
comment on table rooms.invitation is 'A link that lets guests in. Its secret is not kept: it follows from the id and the keys of the platform.';
comment on column rooms.invitation.by_name is 'The host who made it.';
comment on column rooms.invitation.until is 'Its end; the moment at which it was revoked, if it was.';

create table rooms.ring (
  county text not null,
  room_id uuid not null,
  account_id uuid not null,
  whom text not null,
  by_name text not null,
  at timestamptz not null,
  state text not null,
  primary key (county, room_id, account_id),
  foreign key (county, room_id) references rooms.room
);
create index ring_account on rooms.ring (account_id, at);
create index ring_at on rooms.ring (at);
comment on table rooms.ring is 'It rang for somebody; the last time, if it rang twice.';
comment on column rooms.ring.whom is 'Who was meant, such as a branch: when one of those answers, it stops for the others.';
comment on column rooms.ring.by_name is 'Who rang.';
comment on column rooms.ring.state is 'One that still rings after a minute is read as missed.';

-- Those in a room come from any county, so no scope opens these: only the room that the caller was let into.
alter table rooms.seat enable row level security;
create policy held on rooms.seat to yigongli_app using (room_id = nullif(current_setting('app.record', true), '')::uuid);
create policy jobs on rooms.seat to yigongli_jobs using (true);
alter table rooms.span enable row level security;
create policy held on rooms.span to yigongli_app using (room_id = nullif(current_setting('app.record', true), '')::uuid);
create policy jobs on rooms.span to yigongli_jobs using (true);
alter table rooms.message enable row level security;
create policy held on rooms.message to yigongli_app using (room_id = nullif(current_setting('app.record', true), '')::uuid);
create policy jobs on rooms.message to yigongli_jobs using (true);
alter table rooms.picture enable row level security;
create policy held on rooms.picture to yigongli_app using (room_id = nullif(current_setting('app.record', true), '')::uuid);
create policy jobs on rooms.picture to yigongli_jobs using (true);
alter table rooms.recording enable row level security;
create policy held on rooms.recording to yigongli_app using (room_id = nullif(current_setting('app.record', true), '')::uuid);
create policy jobs on rooms.recording to yigongli_jobs using (true);
alter table rooms.invitation enable row level security;
create policy held on rooms.invitation to yigongli_app using (room_id = nullif(current_setting('app.record', true), '')::uuid);
create policy jobs on rooms.invitation to yigongli_jobs using (true);
