comment on column reporting.form.sheet is 'The name of the worksheet that is filled.';
comment on column reporting.reply.figures is 'The unit''s entries for the columns that were asked.';
comment on column reporting.request.columns is 'The form''s columns and their bindings when the request was made.';
