-- The new projection continues where the slowest of those that it replaces stopped.
insert into platform.projection (name, transaction, position)
select 'members.followDepartures', transaction, position from platform.projection
where name in ('cases.followMembers', 'assessments.followDepartures', 'floating.followDepartures', 'meetings.followDepartures', 'reviews.followDepartures')
order by transaction, position limit 1;

insert into platform.backfill (name) select 'members.deaths' where exists (select from members.change where kind = 'DIED');
