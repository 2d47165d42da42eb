alter table exchange.outgoing add column kept_by text;
comment on column exchange.outgoing.kept_by is 'Name of whoever did not let this value leave; it is not packed while that stands.';
