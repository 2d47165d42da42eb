create table imports.comparison (
  import_id uuid primary key references imports.import,
  sealed bytea not null
);
alter table imports.comparison alter sealed set storage external;
comment on table imports.comparison is 'The differences between the file of a roster update and the records. Deleted with the rows of the import.';
comment on column imports.comparison.sealed is 'Each change with its selection, date and result, as compressed and encrypted JSON.';
