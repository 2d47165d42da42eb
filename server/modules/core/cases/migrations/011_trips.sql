-- What a case spared whoever asked is written down when it is done, so that no later catalogue changes it.
alter table cases.case add column trips_before smallint, add column trips_now smallint;
comment on column cases.case.trips_before is 'Trips to the county town that it took before there were stations; empty unless it is done and its procedure says.';
comment on column cases.case.trips_now is 'Those that it still takes.';
