create schema stations;

create table stations.day (
  county text not null,
  station_id uuid not null,
  day date not null,
  taken integer not null,
  ahead integer not null default 0,
  primary key (county, station_id, day)
);
comment on table stations.day is 'How many numbers were taken at a counter on a day. Nothing else of a queue is kept.';
comment on column stations.day.day is 'In Asia/Shanghai.';
comment on column stations.day.taken is 'So many numbers, which is also the last one.';
comment on column stations.day.ahead is 'How many in a row have been called before whoever has waited longest.';

create table stations.ticket (
  county text not null,
  station_id uuid not null,
  day date not null,
  number integer not null,
  id uuid not null,
  lane text not null,
  state text not null default 'WAITING',
  desk integer,
  calls integer not null default 0,
  primary key (county, station_id, day, number),
  check ((state = 'CALLED') = (desk is not null))
);
comment on table stations.ticket is 'A number in the queue of a counter: no person, no clerk, no time. Deleted when it has been served, else with the first number of a later day.';
comment on column stations.ticket.day is 'The day on which it was taken.';
comment on column stations.ticket.id is 'Made by the page, so that sending twice takes one number.';
comment on column stations.ticket.lane is 'Old or disabled, booked, or usual; by their own word.';
comment on column stations.ticket.desk is 'The window that is calling it.';
comment on column stations.ticket.calls is 'How often that window has called it.';
