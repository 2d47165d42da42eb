create table platform.pending_key (
  key text collate "C" primary key,
  due_at timestamptz not null,
  removing_since timestamptz
);
comment on table platform.pending_key is 'A storage key whose content may be unused: it is being written, or its record was deleted. The sweep reads these rows and never lists the storage.';
comment on column platform.pending_key.key is 'The path in the folder files/ or in the bucket.';
comment on column platform.pending_key.due_at is 'From when the sweep deletes the content, unless a blob refers to it.';
comment on column platform.pending_key.removing_since is 'When a sweep began to delete the content. An upload of the same content waits for it.';
