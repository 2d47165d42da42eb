-- A year that is already locked keeps its figures, because their checksum is printed on the report.
alter table statistics.closed add column counts_all_non_han boolean not null default true;
alter table statistics.closed alter counts_all_non_han set default false;
comment on column statistics.closed.counts_all_non_han is 'Closed by a release in which 少数民族合计 included 其他 and 外国血统.';
