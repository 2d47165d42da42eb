create table platform.consequence (
  id uuid primary key default gen_random_uuid(),
  cause_id uuid not null,
  kind text not null,
  record jsonb not null,
  before jsonb not null default '{}',
  after jsonb not null default '{}',
  recorded_at timestamptz not null default platform.now(),
  undone_on date
);
create index consequence_cause on platform.consequence (cause_id);
create index consequence_undone on platform.consequence (kind, undone_on) where undone_on is not null;
comment on table platform.consequence is 'What a change did to another record, so that voiding the change can undo it. Ids, days and flags only.';
comment on column platform.consequence.cause_id is 'The subject whose change caused it.';
comment on column platform.consequence.kind is 'The key of its consequenceHook, which starts with the table.';
comment on column platform.consequence.record is 'The key of the affected record.';
comment on column platform.consequence.before is 'The earlier values.';
comment on column platform.consequence.after is 'The new values. A record that no longer has them is not restored.';
comment on column platform.consequence.undone_on is 'The day on which its cause was voided.';
