create table services.past_sheet (
  id uuid primary key,
  node_id uuid not null,
  name text not null,
  by_name text not null,
  made_at timestamptz not null default platform.now(),
  cases integer not null check (cases >= 0)
);
create index past_sheet_office on services.past_sheet (node_id, made_at desc);
comment on table services.past_sheet is 'A sheet from which an office brought in past cases; they name it in cases.case.about_id.';
comment on column services.past_sheet.node_id is 'The office.';
comment on column services.past_sheet.name is 'Of the file.';
comment on column services.past_sheet.by_name is 'Who brought it in, in office.';
comment on column services.past_sheet.cases is 'How many of its cases are there.';
