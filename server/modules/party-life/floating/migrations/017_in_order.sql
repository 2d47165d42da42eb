-- The last pass and the last step are those written last, not those asked for last: whoever waited for another writes after them.
alter table floating.pass alter column made_at set default clock_timestamp();
alter table floating.entry alter column at set default clock_timestamp();
