create schema analytics;

create table analytics.dataset (
  key text primary key,
  signature text not null,
  is_ready boolean not null default false
);
comment on table analytics.dataset is 'A table of facts that has been used, and is kept up to date since.';
comment on column analytics.dataset.signature is 'Hash of its columns. Files written with other columns are discarded.';
comment on column analytics.dataset.is_ready is 'Every county has been built.';

create table analytics.partition (
  dataset text not null references analytics.dataset on delete cascade,
  county text not null,
  file text,
  built_at timestamptz not null,
  version uuid not null,
  primary key (dataset, county)
);
comment on table analytics.partition is 'The current Parquet file of one dataset and county.';
comment on column analytics.partition.file is 'Its name in the folder analytics/; null without any facts.';
comment on column analytics.partition.built_at is 'When it was last read in full from the records.';
comment on column analytics.partition.version is 'Changes with each refresh, so that of two concurrent refreshes only one counts.';

create table analytics.stale (
  id bigint generated always as identity primary key,
  dataset text not null references analytics.dataset on delete cascade,
  county text not null,
  node_id uuid,
  since date,
  changed_at timestamptz
);
create index stale_partition on analytics.stale (dataset, county);
comment on table analytics.stale is 'Facts that must be read again from the records.';
comment on column analytics.stale.node_id is 'Null for the whole county.';
comment on column analytics.stale.since is 'The first affected day; null for all days.';
comment on column analytics.stale.changed_at is 'When the records changed; null for a routine rebuild.';

create table analytics.analysis (
  id uuid primary key,
  node_id uuid not null,
  account_id uuid not null,
  author_name text not null,
  title text not null,
  question jsonb not null,
  audience text not null,
  saved_at timestamptz not null,
  version integer not null default 1
);
create index analysis_node on analytics.analysis (node_id);
create index analysis_public on analytics.analysis (saved_at) where audience = 'PUBLIC';
comment on table analytics.analysis is 'A saved question. It holds no figures.';
comment on column analytics.analysis.node_id is 'The organisation or agency of the post in which it was saved.';

create table analytics.pin (
  analysis_id uuid not null references analytics.analysis on delete cascade,
  target text not null,
  owner_id uuid not null,
  pinned_at timestamptz not null,
  primary key (owner_id, target, analysis_id)
);
create index pin_analysis on analytics.pin (analysis_id);
comment on table analytics.pin is 'An analysis on a dashboard or a big screen.';
comment on column analytics.pin.owner_id is 'The post for a dashboard; the organisation or agency for a screen.';

create table analytics.api_key (
  id uuid primary key,
  node_id uuid not null,
  name text not null,
  key_hash bytea unique,
  valid_until date not null,
  created_by text not null,
  last_used_at timestamptz
);
create index api_key_node on analytics.api_key (node_id);
comment on table analytics.api_key is 'Lets another system read the analyses that one unit has published.';
comment on column analytics.api_key.key_hash is 'SHA-256 of the key; null once it is revoked.';
