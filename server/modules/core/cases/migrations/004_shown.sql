-- What stands in a state that shows it can be read by others; and a case may be about something on record.
alter table cases.case add column shown_below text collate "C", add column shown_on date, add column about_id uuid;
create index case_shown on cases.case (procedure, shown_on desc, id desc) where shown_below is not null;
create index case_about on cases.case (about_id) where about_id is not null;
comment on column cases.case.shown_below is 'Who can read it now: those whose post stands below this path; empty: everybody; nothing: nobody else.';
comment on column cases.case.shown_on is 'Since when.';
comment on column cases.case.about_id is 'What was chosen first in its answers: an entry of a register, or another case.';

create or replace function cases.sees(in_county text, of_case uuid) returns boolean language sql stable as $$
  select of_case = nullif(current_setting('app.record', true), '')::uuid or exists (
    select from cases.turn t where t.county = in_county and t.case_id = of_case and (
      (t.path >= nullif(current_setting('app.scope', true), '') and t.path < left(nullif(current_setting('app.scope', true), ''), -1) || '0')
      or t.person_id = any (nullif(current_setting('app.self', true), '')::uuid[]))) or exists (
    select from cases.case k where k.county = in_county and k.id = of_case and starts_with(coalesce(current_setting('app.scope', true), ''), k.shown_below))
$$;
comment on function cases.sees is 'May whoever asks see this case: in the scope of their post, as the person it is of, by its secret, or because it is shown to them?';
