alter table agencies.agency add column successor_id uuid references agencies.agency (id);
comment on column agencies.agency.successor_id is 'Who does its work since it was closed; always one that is open.';
create index agency_successor on agencies.agency (successor_id) where successor_id is not null;

-- Until now the nearest above did.
update agencies.agency g set successor_id = (
  select a.id from agencies.agency a where starts_with(g.path, a.path) and a.closed_on is null order by length(a.path) desc limit 1)
where g.closed_on is not null;
update agencies.charge c set agency_id = g.successor_id from agencies.agency g where g.id = c.agency_id and g.successor_id is not null;
alter table agencies.agency add constraint agency_succeeded check ((closed_on is null) = (successor_id is null));
