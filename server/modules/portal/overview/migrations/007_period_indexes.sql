-- The nightly drift check reads single periods.
create index own_period on overview.own (period, county);
create index rollup_period on overview.rollup (period);
