create table duties.reminder (
  county text not null check (county ~ '^\d{6}$'),
  organisation_id uuid not null,
  rule_id text collate "C" not null,
  period text not null,
  batch_id uuid not null,
  sent_at timestamptz not null,
  sent_by uuid not null,
  sender_name text not null,
  sender_organisation text not null,
  primary key (county, organisation_id, rule_id, period)
);
create index reminder_batch on duties.reminder (batch_id);
comment on table duties.reminder is 'A superior''s reminder of a duty. The key allows one per duty. It has no foreign key, because it must survive a rebuild of the duties.';
comment on column duties.reminder.rule_id is 'The rule, as in duties.duty.';
comment on column duties.reminder.period is 'The period, as in duties.duty.';
comment on column duties.reminder.batch_id is 'The request that sent it, for retries and withdrawal.';
comment on column duties.reminder.sent_by is 'The sender''s account.';
comment on column duties.reminder.sender_name is 'The sender''s name at the time.';
comment on column duties.reminder.sender_organisation is 'The short name of the organisation for which the sender acted.';
