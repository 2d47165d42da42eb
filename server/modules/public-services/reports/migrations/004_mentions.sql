alter table reports.report add column mentions boolean not null default false;
comment on column reports.report.mentions is 'It speaks of an official, and nobody at the centre has found yet that it accuses nobody.';
comment on column reports.report.photo_hash is 'SHA-256 of the hashes of its files, by which the same photos are known again.';
