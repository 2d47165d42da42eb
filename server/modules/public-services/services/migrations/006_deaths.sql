insert into platform.backfill (name) select 'services.deaths' where exists (select from cases.concerned);

-- The backfill reads the earlier revocations, so the projection starts with the events to come.
insert into platform.projection (name, transaction, position)
select 'services.followRevocations', transaction, position from platform.projection where name = 'certificates.follow';
