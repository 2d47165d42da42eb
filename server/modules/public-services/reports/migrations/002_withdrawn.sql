alter table reports.report add column withdrawn boolean not null default false;
comment on column reports.report.withdrawn is 'Whoever reported it withdrew while it had to go on: its words are erased at its end.';
alter table reports.token add column own_case_id uuid;
comment on column reports.token.own_case_id is 'Their own report, where the centre has joined it to another.';
