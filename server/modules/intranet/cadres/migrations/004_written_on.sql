alter table cadres.fact add column written_on date not null default platform.today();
comment on column cadres.fact.written_on is 'The day on which it was first written down; on that day its writer mends it alone.';
