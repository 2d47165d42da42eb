alter table floating.registration add column imported boolean not null default false;
comment on column floating.registration.imported is 'Imported from a spreadsheet.';
