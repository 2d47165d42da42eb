-- A case that was closed before the platform is found by the number it bore then (docs/adr/0032).
alter table cases.case add column former text collate "C";
create index case_former on cases.case (former, received_by) where former is not null;
comment on column cases.case.former is 'The number it bore before it was brought in from a sheet; no two cases of one office have the same.';
