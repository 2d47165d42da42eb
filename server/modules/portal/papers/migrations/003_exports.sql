create table papers.export (
  account_id uuid not null,
  id uuid not null,
  post_id uuid not null,
  purpose text,
  kind text not null,
  organisation_id uuid not null,
  organisation_name text not null,
  options jsonb not null,
  title jsonb not null,
  state text not null default 'WAITING',
  done integer not null default 0 check (done >= 0),
  total integer not null check (total >= done),
  attempt integer not null default 0,
  parts integer not null default 0,
  file_name text,
  bytes bigint,
  sha256 bytea check (octet_length(sha256) = 32),
  key_sealed bytea,
  failure jsonb,
  created_at timestamptz not null default platform.now(),
  expires_at timestamptz not null,
  primary key (account_id, id),
  check (key_sealed is null or state = 'READY')
);
create index export_expiry on papers.export (expires_at);
comment on table papers.export is 'Export job (导出任务): a large Excel file that a worker writes for one account. The row is deleted with the file.';
comment on column papers.export.account_id is 'The requester, who alone can see and download it.';
comment on column papers.export.id is 'Chosen by the client.';
comment on column papers.export.post_id is 'The post in which it was requested. Reading and downloading stop when the post ends.';
comment on column papers.export.purpose is 'The purpose stated with the request, for the audit rows.';
comment on column papers.export.kind is 'The id of the operation that downloads the same file directly.';
comment on column papers.export.organisation_id is 'The organisation whose records are exported.';
comment on column papers.export.organisation_name is 'Its name at the time of the request.';
comment on column papers.export.options is 'The other URL parameters of the request, such as the year.';
comment on column papers.export.title is 'What is exported, {zh, en}.';
comment on column papers.export.state is 'WAITING, WORKING, READY or FAILED.';
comment on column papers.export.done is 'Rows written by the current attempt.';
comment on column papers.export.total is 'Rows expected; once READY, rows in the file.';
comment on column papers.export.attempt is 'How often a worker has started it. Only the latest attempt may update the row.';
comment on column papers.export.parts is 'The most storage parts that any attempt has begun to write. With attempt, it gives every storage key.';
comment on column papers.export.file_name is 'The download name.';
comment on column papers.export.bytes is 'Size of the file before encryption.';
comment on column papers.export.sha256 is 'Checksum of the file before encryption.';
comment on column papers.export.key_sealed is 'The encrypted key of the file; empty before it is ready and after the requester deleted it.';
comment on column papers.export.failure is 'Why it failed, {zh, en}.';
comment on column papers.export.created_at is 'When it was requested.';
comment on column papers.export.expires_at is 'From then on it is hidden and due for deletion. Cancelling sets it to the current time.';
