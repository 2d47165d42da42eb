create table organisations.go_live (
  organisation_id uuid primary key references organisations.organisation (id),
  day date not null
);
comment on table organisations.go_live is '上线日期: the day from which duties apply. At most one row; without a row no period is excluded.';
comment on column organisations.go_live.organisation_id is 'The top organisation.';
comment on column organisations.go_live.day is 'The first day on which duties apply.';
