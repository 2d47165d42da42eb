create table members.merge (
  county text not null,
  id uuid not null,
  kept_id uuid not null,
  duplicate_id uuid not null,
  replaced jsonb not null,
  by_name text not null,
  merged_at timestamptz not null default platform.now(),
  undone_by_name text,
  undone_at timestamptz,
  primary key (county, id)
);
create index merge_kept on members.merge (kept_id);
create index merge_duplicate on members.merge (duplicate_id);
comment on table members.merge is 'Two records of one person that were merged. The reason is in members.voided_change, under the id of the merge.';
comment on column members.merge.kept_id is 'The record that stays.';
comment on column members.merge.duplicate_id is 'The record whose registration was voided.';
comment on column members.merge.replaced is 'The branch, status, ledger entries and affiliations of the duplicate, for an undo.';
comment on column members.merge.by_name is 'Who asked for the merge.';
comment on column members.merge.undone_by_name is 'Who asked for its undo.';
comment on column members.merge.undone_at is 'Empty while the merge holds.';
