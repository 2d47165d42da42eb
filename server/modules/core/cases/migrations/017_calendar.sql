-- Whatever changes in the calendar, not only the notice of a new year, open cases are reckoned again.
create table cases.calendar (
  one boolean primary key default true check (one),
  edition bytea not null
);
comment on table cases.calendar is 'One row: the calendar of working days by which the due days of open cases were reckoned.';
comment on column cases.calendar.one is 'Always true, so there is no second row.';
comment on column cases.calendar.edition is 'Its hash.';
insert into cases.calendar (edition) select '' where exists (select from cases.case where closed_on is null and unpublished is not null);
alter table cases.case drop column unpublished;
