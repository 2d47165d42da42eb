-- Each side has a time of its own: a unit that is ahead of the others, a report that is owed beside the work.
alter table cases.turn add column stands text, add column due_at timestamptz, add column follows boolean not null default false;
update cases.turn t set due_at = k.due_at from cases.case k
where k.county = t.county and k.id = t.case_id and k.due_at is not null and t.done_on is null;
create index turn_follows on cases.turn (node_id) where follows;
comment on column cases.turn.stands is 'The state in which this side stands, or the step that it owes beside it; empty: the state of the case.';
comment on column cases.turn.due_at is 'When its time runs out, where that is given in minutes or hours.';
comment on column cases.turn.follows is 'The office keeps the case on its first page, though it may not be waited for.';
comment on column cases.case.due_at is 'When the next time of minutes runs out of which nobody above has heard; empty for times of days.';
