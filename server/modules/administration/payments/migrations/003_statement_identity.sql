alter table payments.statement_line add column time_of_day text, add column reference_hash text;
comment on column payments.statement_line.time_of_day is 'HH:MM or HH:MM:SS as the statement gives it. Tells equal transfers of one day apart.';
comment on column payments.statement_line.reference_hash is 'A hash of the transaction number, if the statement gives one.';
