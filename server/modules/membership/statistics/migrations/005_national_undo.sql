alter table statistics.national add column import_id uuid, add column previous_sealed bytea, add column previous_upload jsonb;
comment on column statistics.national.import_id is 'The import that stored these rows; null for a direct upload.';
comment on column statistics.national.previous_sealed is 'The rows that this import replaced, which its undo restores.';
comment on column statistics.national.previous_upload is 'The on_day, by_name and import_id of the replaced rows.';
