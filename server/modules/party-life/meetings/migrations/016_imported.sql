alter table meetings.gathering add column imported boolean not null default false;
comment on column meetings.gathering.imported is 'Imported from a ledger: it has a day but no time, and attendance rows only for the people whom the ledger names. The importer is its confirmer.';
