create schema reporting;

create table reporting.form (
  id uuid primary key,
  node_id uuid not null,
  title text not null,
  file_name text not null,
  workbook bytea not null,
  source_hash bytea not null,
  sheet text not null,
  header_end integer not null,
  level text not null,
  columns jsonb not null,
  saved_at timestamptz not null,
  version integer not null default 1
);
create index form_node on reporting.form (node_id);
comment on table reporting.form is 'An office''s own Excel form, with the metric that fills each column.';
comment on column reporting.form.workbook is 'The form as .xlsx. Other formats are converted at upload.';
comment on column reporting.form.source_hash is 'Hash of the uploaded file, to recognise a repeated request.';
comment on column reporting.form.header_end is 'The last row of the headings, counted from 1.';
comment on column reporting.form.columns is '[{heading, kind, binding}], from column A.';

create table reporting.request (
  id uuid primary key,
  form_id uuid not null references reporting.form on delete cascade,
  level text not null,
  columns jsonb not null,
  period jsonb not null,
  due_on date not null,
  content_hash bytea not null,
  created_at timestamptz not null
);
create index request_form on reporting.request (form_id);
comment on table reporting.request is 'The columns that the info-request case with this id asks for, as the form had them then.';
comment on column reporting.request.period is '{from, until}: the months that the figures cover.';
comment on column reporting.request.content_hash is 'Hash of the input, to recognise a repeated request.';

create table reporting.reply (
  request_id uuid not null references reporting.request on delete cascade,
  node_id uuid not null,
  figures numeric[] not null,
  primary key (request_id, node_id)
);
comment on table reporting.reply is 'A unit''s latest figures, in the order of the asked columns. Each submission is also an info-answer case.';
