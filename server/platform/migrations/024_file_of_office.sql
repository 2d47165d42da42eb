alter table platform.file add column of_office boolean not null default false;
drop index platform.file_account;
create index file_account on platform.file (account_id, of_office);
comment on column platform.file.of_office is 'It stands in the record of an office, and no longer takes the space of the clerk who sent it.';
