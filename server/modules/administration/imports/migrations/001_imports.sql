create schema imports;

create table imports.import (
  id uuid primary key,
  kind text not null,
  variant text,
  node_id uuid not null,
  account_id uuid not null,
  post_id uuid not null,
  file_name text not null,
  file_hash bytea not null,
  state text not null,
  version integer not null default 0,
  layout_sealed bytea,
  counts jsonb not null default '{}',
  rows_done integer not null default 0,
  rows_total integer not null default 0,
  stop_reason jsonb,
  next_step jsonb,
  dismissed boolean not null default false,
  uploaded_at timestamptz not null default platform.now(),
  committed_at timestamptz,
  updated_at timestamptz not null default platform.now()
);
create index import_account on imports.import (account_id, post_id, uploaded_at desc, id desc);
create index import_retained on imports.import (uploaded_at) where layout_sealed is not null;
comment on table imports.import is 'One uploaded spreadsheet and how far its import has come. The file itself is not stored.';
comment on column imports.import.variant is 'For the kind registers, the key of the register.';
comment on column imports.import.node_id is 'The organisation or agency that the file is imported into.';
comment on column imports.import.post_id is 'The post in which the background job acts for the uploader.';
comment on column imports.import.file_hash is 'SHA-256 of the file, which makes the upload idempotent.';
comment on column imports.import.version is 'Rises with each change of the mapping or of a row. A commit names the version that the user saw.';
comment on column imports.import.layout_sealed is 'Sheets, headings, samples, column mapping and notices. Null once the rows are deleted.';
comment on column imports.import.counts is 'Rows by outcome, summed over the chunks.';
comment on column imports.import.rows_done is 'Rows that the running step has finished.';
comment on column imports.import.stop_reason is 'Why the last step stopped before its end, in both languages.';
comment on column imports.import.next_step is 'What the user must know or do after the import.';
comment on column imports.import.dismissed is 'The uploader closed the task about failed or remaining rows.';
comment on column imports.import.updated_at is 'Last progress. A running import without progress is queued again.';

create table imports.source (
  import_id uuid not null references imports.import,
  seq integer not null,
  sealed bytea not null,
  primary key (import_id, seq)
);
alter table imports.source alter sealed set storage external;
comment on table imports.source is 'All cells of the file in parts of 2,000 rows, compressed and encrypted. Kept until the commit, so that the mapping can change.';

create table imports.chunk (
  import_id uuid not null references imports.import,
  seq integer not null,
  sheet integer not null,
  row_count integer not null check (row_count > 0),
  phase text not null,
  edited boolean not null default false,
  counts jsonb not null default '{}',
  rows_sealed bytea not null,
  keys_sealed bytea,
  results_sealed bytea,
  primary key (import_id, seq)
);
-- Ciphertext does not compress.
alter table imports.chunk
  alter rows_sealed set storage external,
  alter keys_sealed set storage external,
  alter results_sealed set storage external;
comment on table imports.chunk is 'Up to 500 consecutive mapped rows of one sheet, as compressed and encrypted JSON. Deleted 30 days after the upload.';
comment on column imports.chunk.seq is 'Position in the file, from 0.';
comment on column imports.chunk.sheet is 'Position of the sheet in the workbook, from 0.';
comment on column imports.chunk.phase is 'The last step that the rows have been through.';
comment on column imports.chunk.edited is 'The user has corrected or skipped one of the rows.';
comment on column imports.chunk.counts is 'Rows by outcome.';
comment on column imports.chunk.rows_sealed is 'The cells and corrections. After the commit only failed rows keep theirs.';
comment on column imports.chunk.keys_sealed is 'Natural keys of the rows, to find duplicates across chunks. Null after the commit.';
comment on column imports.chunk.results_sealed is 'Outcome, displayed values, problems and undo data of each row.';
comment on column imports.chunk.row_count is 'Rows in this chunk.';
comment on column imports.import.rows_total is 'Rows that the current step works through.';
comment on column imports.source.sealed is 'The cells of this part of the file, encrypted.';
