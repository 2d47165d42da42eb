-- What may take minutes only, as sending somebody to a landslide, is not left until the next day.
alter table cases.case add column due_at timestamptz;
create index case_due_at on cases.case (due_at) where due_at is not null;
comment on column cases.case.due_at is 'When a time of minutes runs out; empty for times of days, and once somebody above has heard of it.';
