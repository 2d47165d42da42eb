create table platform.video_room (
  id text primary key,
  recorded text[] not null default '{}',
  muted text[] not null default '{}',
  out_since jsonb not null default '{}'
);
comment on table platform.video_room is 'An open room of the video engine. Used only with S3 storage, where processes share no folder.';
comment on column platform.video_room.id is 'The id that a module gave the room.';
comment on column platform.video_room.recorded is 'The persons who are being recorded.';
comment on column platform.video_room.muted is 'The persons whose sound is not forwarded.';
comment on column platform.video_room.out_since is 'When each person was last removed, in epoch milliseconds. Earlier grants are refused.';

create table platform.video_stay (
  id text primary key,
  note jsonb not null,
  seen_at timestamptz not null
);
comment on table platform.video_stay is 'A running connection to a video room. Used only with S3 storage, where processes share no folder.';
comment on column platform.video_stay.id is 'The id of its join and leave events.';
comment on column platform.video_stay.note is 'The room, the person, the start and the session that allowed it.';
comment on column platform.video_stay.seen_at is 'When the process that serves it last confirmed it.';
