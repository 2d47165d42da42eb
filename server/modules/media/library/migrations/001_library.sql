create schema library;

create table library.asset (
  id uuid primary key,
  organisation_id uuid not null,
  path text collate "C" not null,
  title text not null check (title <> ''),
  file_name text not null,
  bytes bigint not null check (bytes > 0),
  created_by uuid,
  created_at timestamptz not null default platform.now(),
  state text not null,
  run integer not null default 0,
  starts integer not null default 0,
  percent integer not null default 0 check (percent between 0 and 100),
  failure jsonb,
  kind text,
  original_seconds double precision,
  duration_seconds double precision,
  trim_start double precision,
  trim_end double precision,
  licence_ends_on date,
  original_file_id uuid,
  download_file_id uuid,
  poster_file_id uuid,
  version integer not null default 1,
  check ((trim_start is null) = (trim_end is null) and trim_start < trim_end)
);
create index asset_of_organisation on library.asset (organisation_id, created_at desc, id desc);
create index asset_path on library.asset (path);
comment on table library.asset is 'A video or audio file of the media library (媒体库).';
comment on column library.asset.bytes is 'Size of the original file, as announced before the upload.';
comment on column library.asset.created_by is 'The account that uploaded it; null for a file that the server made.';
comment on column library.asset.run is 'Rises with each request to transcode or cancel. A job stops when its number is no longer this one.';
comment on column library.asset.starts is 'How often a worker has started this run.';
comment on column library.asset.failure is 'Why transcoding failed, as {zh, en}.';
comment on column library.asset.duration_seconds is 'Playing time after trimming.';
comment on column library.asset.trim_start is 'Start of the part that is kept, in seconds of the original.';
comment on column library.asset.licence_ends_on is 'The last day on which readers can play it.';
comment on column library.asset.download_file_id is 'The small file, or the original if it was not transcoded. The asset is playable when this is set.';

create table library.rendition (
  asset_id uuid not null references library.asset on delete cascade,
  name text not null,
  file_id uuid not null,
  playlist text not null,
  bandwidth integer not null,
  width integer,
  height integer,
  primary key (asset_id, name)
);
comment on table library.rendition is 'One quality of an asset, or its sound: a fragmented MP4 file and the HLS playlist of its byte ranges.';
comment on column library.rendition.name is '240p, 360p, 720p or audio.';
comment on column library.rendition.bandwidth is 'Bits per second of the densest segment.';

create table library.caption (
  asset_id uuid not null references library.asset on delete cascade,
  language text not null,
  cues jsonb not null,
  primary key (asset_id, language)
);
comment on table library.caption is 'The captions of an asset in one language.';
comment on column library.caption.cues is '[{start, end, text}], in seconds of the original, so that they still fit after trimming.';

create table library.audio_track (
  asset_id uuid not null references library.asset on delete cascade,
  language text not null,
  audio_asset_id uuid not null references library.asset,
  primary key (asset_id, language)
);
create index audio_track_source on library.audio_track (audio_asset_id);
comment on table library.audio_track is 'A dubbed track (配音): the sound of another asset.';

create table library.hold (
  asset_id uuid not null references library.asset,
  holder_id uuid not null,
  primary key (asset_id, holder_id)
);
create index hold_of_holder on library.hold (holder_id);
comment on table library.hold is 'A publication that uses an asset. It locks the content, and its readers may play it.';
comment on column library.hold.holder_id is 'A case or a live broadcast.';

create table library.comment (
  id uuid primary key,
  asset_id uuid not null references library.asset on delete cascade,
  path text collate "C" not null,
  at_seconds double precision not null,
  text text not null,
  account_id uuid not null,
  author_name text not null,
  created_at timestamptz not null default platform.now()
);
create index comment_of_asset on library.comment (asset_id, at_seconds);
comment on table library.comment is 'A review comment (审片意见) at a time mark of an asset.';

create table library.film (
  id uuid primary key,
  county text not null,
  organisation_id uuid not null,
  audience_path text collate "C" not null,
  title text not null,
  kind text not null,
  synopsis text not null,
  asset_id uuid references library.asset,
  source text not null,
  duration_seconds double precision not null,
  released_at timestamptz not null,
  ends_on date not null
);
create index film_newest on library.film (released_at desc, id desc);
comment on table library.film is 'A released film, copied from its case so that it can be listed and searched.';
comment on column library.film.id is 'The case.';
comment on column library.film.audience_path is 'Posts at or below this path may see it; empty for everybody.';
comment on column library.film.source is 'A link or media number, for a film without an asset.';
comment on column library.film.ends_on is 'The last day of its licence.';

select platform.add_job('library.indexFilms', '{}'::json, 'library.indexFilms', 0)
where exists (select from cases.case where procedure = 'film' and shown_below is not null);

comment on column library.asset.percent is 'Progress of transcoding.';
comment on column library.asset.original_seconds is 'Playing time before trimming.';
comment on column library.rendition.playlist is 'The text of the HLS playlist.';
comment on column library.rendition.width is 'Pixels; null for sound.';
comment on column library.rendition.height is 'Pixels; null for sound.';
comment on column library.caption.language is 'Language code, such as zh.';
comment on column library.audio_track.language is 'Language code of the dubbed sound.';
comment on column library.comment.at_seconds is 'The position in the asset that the comment is about.';
comment on column library.comment.text is 'What the reviewer wrote.';
comment on column library.film.synopsis is 'The description that viewers read.';
comment on column library.film.duration_seconds is 'Playing time of the released asset.';
