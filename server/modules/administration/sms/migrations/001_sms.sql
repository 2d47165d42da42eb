create schema sms;

create table sms.setting (
  id boolean primary key default true check (id),
  sealed bytea not null,
  changed_at timestamptz not null
);
comment on table sms.setting is 'The SMS provider chosen on the console: one row at most.';
comment on column sms.setting.sealed is 'Provider, endpoint, credentials, signature and template ids as JSON, AES-256-GCM.';

create table sms.message (
  id uuid primary key,
  at timestamptz not null,
  phone_sealed bytea,
  phone_hash bytea,
  template text not null,
  provider text not null,
  outcome text not null,
  reason text not null,
  provider_code text not null default '',
  provider_id text not null default '',
  tries integer not null default 1,
  delivery text
);
create index message_at on sms.message (at, id);
create index message_phone on sms.message (phone_hash);
create index message_broken on sms.message (at) where outcome = 'BROKEN';
create index message_test on sms.message (at) where template = 'TEST';
comment on table sms.message is 'The delivery log: the latest try of each text message, kept 90 days. Holds neither text nor values.';
comment on column sms.message.at is 'When the latest try ended.';
comment on column sms.message.phone_sealed is 'Empty where the recipient must stay unknown (reports, answers to bad reviews).';
comment on column sms.message.reason is 'Why the try ended as it did; a key of reasons.ts.';
comment on column sms.message.provider_code is 'The result code that the provider returned.';
comment on column sms.message.provider_id is 'The provider''s id of the message.';
comment on column sms.message.delivery is 'The provider''s delivery report; empty when it cannot be asked for.';

alter table sms.message enable row level security;
create policy top on sms.message to yigongli_app using (current_setting('app.scope', true) ~ '^[0-9a-z]+/$');
create policy jobs on sms.message to yigongli_jobs using (true);

create table sms.link (
  key_hash bytea primary key,
  link_sealed bytea not null,
  expires_on date not null
);
comment on table sms.link is 'Personal links that text messages name by a six-character code, since providers forbid links in variables.';
comment on column sms.link.key_hash is 'Keyed hash of mobile number and code together.';
comment on column sms.link.link_sealed is 'Path and fragment, AES-256-GCM.';
comment on column sms.message.template is 'As in contract/smstemplates.ts.';
comment on column sms.message.provider is 'The provider that it was handed to.';
comment on column sms.message.outcome is 'How the latest try ended.';
comment on column sms.message.tries is 'How often it was handed to the provider.';
