alter table organisations.change
  drop constraint change_kind_check,
  add constraint change_kind_check check (kind in ('CREATE', 'RENAME', 'MOVE', 'MERGE', 'SPLIT', 'DISSOLVE', 'EXCEPTION', 'TERM', 'VOIDED')),
  add column replaced jsonb,
  add column void_reason text,
  add column voided_by_name text,
  add column voided_at timestamptz,
  add check ((kind = 'VOIDED') = (voided_at is not null));
comment on table organisations.change is 'Documents of change: who decided what, from which day. Only voiding alters one.';
comment on column organisations.change.kind is 'VOIDED if it was entered by mistake, so that no reader of a kind finds it. The content keeps the original kind.';
comment on column organisations.change.replaced is 'The earlier values that voiding restores. Null if the document comes from a procedure, an archive or a release before 0.5.0.';
comment on column organisations.change.void_reason is 'Why it was voided.';
comment on column organisations.change.voided_by_name is 'Who voided it.';
comment on column organisations.change.voided_at is 'When it was voided.';
