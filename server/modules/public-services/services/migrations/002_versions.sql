create table services.version (
  code text not null,
  version integer not null check (version >= 1),
  from_day date not null,
  item json not null,
  amendment_id uuid not null,
  source text not null check (length(source) >= 1),
  by_name text not null,
  made_at timestamptz not null default platform.now(),
  content_hash bytea not null,
  primary key (code, version)
);
create index version_amendment on services.version (amendment_id);
comment on table services.version is 'A version of an item that did not come with the platform. Never changed: a later one takes its place, and a case keeps its own.';
comment on column services.version.code is 'Of the item; its procedure is service.<code>.';
comment on column services.version.from_day is 'Always after the day it was agreed to. Of two versions with the same day the later holds.';
comment on column services.version.item is 'The whole item (procedures/services/item.ts); json, because the order of its questions counts.';
comment on column services.version.amendment_id is 'The same for all versions that were agreed to together.';
comment on column services.version.source is 'The document that lays it down.';
comment on column services.version.by_name is 'Who asked for it; who agreed stands in the audit.';
comment on column services.version.content_hash is 'Of the input, so that the same request twice is recognised.';
