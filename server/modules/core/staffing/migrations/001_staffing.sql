create schema staffing;

create table staffing.vacancy (
  source text not null,
  record_id uuid not null,
  county text not null,
  place_id uuid not null,
  place_path text collate "C" not null,
  role text not null,
  missing integer not null check (missing > 0),
  steps jsonb not null,
  since date not null default platform.today(),
  primary key (source, record_id, place_id, role)
);
create index vacancy_place on staffing.vacancy (place_path);
comment on table staffing.vacancy is 'A post that must be filled before an open record can be finished. Derived from the record and the posts.';
comment on column staffing.vacancy.source is 'The kind of record: case, approval, postBatch or minutes.';
comment on column staffing.vacancy.record_id is 'The waiting record. Never shown to administrators.';
comment on column staffing.vacancy.place_id is 'The organisation or agency that lacks the post.';
comment on column staffing.vacancy.place_path is 'Its path at the last check.';
comment on column staffing.vacancy.role is 'The narrowest role that can take the steps.';
comment on column staffing.vacancy.missing is 'How many more people are needed.';
comment on column staffing.vacancy.steps is 'The staffing rules of the remaining steps, so that a task can be rechecked without reading the record.';
