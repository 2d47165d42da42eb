create table library.upload_part (
  asset_id uuid not null references library.asset,
  end_offset bigint not null,
  start_offset bigint not null check (start_offset >= 0 and start_offset < end_offset),
  storage_key text not null,
  stored_at timestamptz not null default platform.now(),
  primary key (asset_id, end_offset)
);
comment on table library.upload_part is 'A stored piece of a resumable upload, until the pieces are joined into the original.';
comment on column library.upload_part.asset_id is 'The asset that is being uploaded.';
comment on column library.upload_part.end_offset is 'The position after its last byte.';
comment on column library.upload_part.start_offset is 'The position of its first byte. After a retry it can overlap the previous part.';
comment on column library.upload_part.storage_key is 'Its key in the file storage.';
comment on column library.upload_part.stored_at is 'When it arrived. An upload without a new part for a week is deleted.';

-- A complete upload that waits for its transcoding is one file.
insert into library.upload_part (asset_id, start_offset, end_offset, storage_key)
select id, 0, bytes, 'uploads/' || id from library.asset where state <> 'UPLOADING' and original_file_id is null;
