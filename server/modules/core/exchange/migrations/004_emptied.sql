alter table exchange.package add column confirmed_at timestamptz, add column emptied jsonb;
comment on table exchange.package is '交换包 made here. Its items are kept for as long as they can be asked for again.';
comment on column exchange.package.confirmed_at is 'Since when every receipt has said that it is there.';
comment on column exchange.package.emptied is 'Once its items are dropped: the digest that was approved, and how many there were of each stream.';

drop index exchange.incoming_waits;
create index incoming_waits on exchange.incoming ((refusal is not null), (stream = 'roster'), stamp, place) where waits;
