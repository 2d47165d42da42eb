-- A province counts a month's duties, and finds the branches that need help, without reading the table's rows.
create index duty_by_end on duties.duty (period_end, path) include (rule_id, state, period);
create index duty_unmet on duties.duty (path, period_end desc, rule_id) include (state, period_start) where state in ('DUE_SOON', 'MISSED');
create index duty_term on duties.duty (organisation_id) where rule_id = 'ORG-TERM-REMIND';
drop index duties.duty_ending, duties.duty_open;
