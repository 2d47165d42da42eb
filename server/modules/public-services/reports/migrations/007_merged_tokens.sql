-- Finds the report that another was merged into.
create index token_own_case on reports.token (own_case_id) where own_case_id is not null;
