alter table duties.duty add column met_on date;
comment on column duties.duty.met_on is 'The day on which enough had been held; empty while it is not met.';
-- Computed again with the next night.
update duties.outlook set look_again_on = '2020-01-01';
