alter table reports.report
  add column before_file_ids uuid[] not null default '{}',
  add column after_file_ids uuid[] not null default '{}';
create index report_public_fix on reports.report (made_at desc, id desc, shown_area) where photo_ids && after_file_ids;
comment on column reports.report.before_file_ids is 'The files of the submission. Only those in photo_ids are public.';
comment on column reports.report.after_file_ids is 'The files of the latest fix. Only those in photo_ids are public.';
