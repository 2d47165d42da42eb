alter table floating.host_place add column version integer not null default 1;
