alter table cases.case add column shown_at timestamptz;
comment on column cases.case.shown_at is 'When the case was last published; orders the publications of one day. Kept after a recall, because page cursors refer to it.';
update cases.case k set shown_at = (
  select min(e.at) from cases.entry e where e.county = k.county and e.case_id = k.id and not exists (
    select from cases.entry l where l.county = k.county and l.case_id = k.id and l.place >= e.place and l.state <> k.state))
where k.shown_below is not null;
