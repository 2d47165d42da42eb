alter table reporting.form add column row_units jsonb not null default '[]';
comment on column reporting.form.row_units is '[{line, unit}]: the unit that the user chose for a row of the sheet, or null to leave the row alone.';
comment on column reporting.form.columns is '[{heading, kind, binding}] from column A, with the options that the user chose instead of what the form says.';
