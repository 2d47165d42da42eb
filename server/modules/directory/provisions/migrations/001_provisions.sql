create schema provisions;

create table provisions.provision (
  id uuid primary key,
  county text not null check (county ~ '^\d{6}$'),
  rule_id text not null,
  from_day date not null,
  params json,
  source text not null check (length(source) between 1 and 120),
  article text,
  by_name text not null,
  made_at timestamptz not null default platform.now(),
  content_hash bytea not null
);
create index provision_rule on provisions.provision (rule_id, county, from_day);
comment on table provisions.provision is 'What a province, prefecture or county lays down for a rule that leaves room, from a day on. Never changed: a later one takes its place.';
comment on column provisions.provision.county is 'Six-digit code of the area it holds in; that of a province or prefecture holds in all counties inside.';
comment on column provisions.provision.from_day is 'Always after the day it was agreed to: what was done before stays judged by what held then.';
comment on column provisions.provision.params is 'All parameters of the rule, in its order; null: from this day holds again what is laid down above.';
comment on column provisions.provision.source is 'The document that lays it down.';
comment on column provisions.provision.article is 'Its numbers, as in rules.json.';
comment on column provisions.provision.by_name is 'Who asked for it; who agreed stands in the audit.';
comment on column provisions.provision.content_hash is 'Of the input, so that the same request twice is recognised.';
