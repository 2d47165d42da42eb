create table provisions.confirmation (
  rule_id text not null,
  rule_version text not null,
  by_name text not null,
  confirmed_at timestamptz not null default platform.now(),
  primary key (rule_id, rule_version)
);
comment on table provisions.confirmation is 'A default value without a verified source that the top organisation has accepted for the whole installation.';
comment on column provisions.confirmation.rule_version is 'The version of the wording that was confirmed. A release that changes the value needs a new confirmation.';
