create schema live;

create table live.broadcast (
  id uuid primary key,
  organisation_id uuid not null,
  title text not null,
  speaker text not null,
  announcement text not null,
  audience text not null,
  starts_at timestamptz not null,
  ends_at timestamptz not null check (ends_at > starts_at),
  standby_file_id uuid,
  state text not null default 'SCHEDULED',
  stream_key_hash bytea unique,
  has_source_failed boolean not null default false,
  last_segment_at timestamptz,
  cut_off_reason text,
  replay_asset_id uuid,
  is_replay_shown boolean not null default true,
  version integer not null default 1
);
create index broadcast_start on live.broadcast (starts_at, id);
create index broadcast_open on live.broadcast (organisation_id) where state in ('SCHEDULED', 'LIVE');
comment on table live.broadcast is '直播: an announced broadcast, the state of its signal, and its replay.';
comment on column live.broadcast.speaker is 'The speaker as announced to the audience.';
comment on column live.broadcast.announcement is 'The text that viewers see beforehand.';
comment on column live.broadcast.audience is 'Everyone, or the members of the organisation and below.';
comment on column live.broadcast.starts_at is 'The planned start.';
comment on column live.broadcast.ends_at is 'The planned end.';
comment on column live.broadcast.standby_file_id is 'The picture that viewers see while there is no signal.';
comment on column live.broadcast.stream_key_hash is 'SHA-256 of the random RTMP stream key.';
comment on column live.broadcast.has_source_failed is 'The latest source sent nothing that could be decoded as picture and sound.';
comment on column live.broadcast.last_segment_at is 'When the latest segment was stored.';
comment on column live.broadcast.cut_off_reason is 'Why it was cut off. Viewers do not see it.';
comment on column live.broadcast.replay_asset_id is 'The recording in the media library, once it is imported.';
comment on column live.broadcast.is_replay_shown is 'False after the replay was withdrawn or the broadcast was cut off.';

create table live.segment (
  broadcast_id uuid not null references live.broadcast,
  sequence integer not null,
  part integer not null,
  start_seconds double precision not null,
  seconds double precision not null,
  primary key (broadcast_id, sequence)
);
comment on table live.segment is 'A stored HLS segment, in both qualities. It is deleted after the recording is in the media library.';
comment on column live.segment.sequence is 'The position in the broadcast, from 0.';
comment on column live.segment.part is 'The connection of the source that sent it, from 0. A change is a discontinuity.';
comment on column live.segment.start_seconds is 'The position in the recording, which leaves out interruptions.';
comment on column live.segment.seconds is 'The playing time.';
