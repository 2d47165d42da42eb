create table platform.file_hold (
  file_id uuid not null references platform.file,
  holder text not null,
  record_id uuid not null,
  primary key (record_id, holder, file_id)
);
create index file_hold_file on platform.file_hold (file_id);
comment on table platform.file_hold is 'A record that needs an uploaded file. A file with a hold is never deleted.';
comment on column platform.file_hold.holder is 'The table of the record.';

alter table platform.file add column sweep_after timestamptz;
create index file_sweep on platform.file (sweep_after) where sweep_after is not null;
comment on column platform.file.sweep_after is 'From when the sweep deletes the file if nothing holds it. Null: never, as for a file from before holds existed.';

create table platform.backfill (
  name text primary key,
  position jsonb,
  batches bigint not null default 0
);
comment on table platform.backfill is 'Unfinished work on existing rows, which a job does in batches while the platform serves. A migration adds the row, and the last batch deletes it.';
comment on column platform.backfill.position is 'Where the next batch starts; null before the first.';
comment on column platform.backfill.batches is 'The number of finished batches.';

insert into platform.backfill (name) select 'platform.fileHolds' where exists (select from platform.file);
