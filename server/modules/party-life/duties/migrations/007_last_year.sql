create table duties.last_year (
  county text not null check (county ~ '^\d{6}$'),
  organisation_id uuid not null,
  year integer not null,
  duties jsonb not null,
  primary key (county, organisation_id)
);
comment on table duties.last_year is 'An organisation''s duties of last year, once duties.duty no longer holds all of them. Computed from the records with the current duties.';
comment on column duties.last_year.year is 'A row of an earlier year is out of date, and is not read.';
comment on column duties.last_year.duties is 'A list of {rule_id, period, period_end, state, met_on, gathering_ids, why}, as in duties.duty.';
