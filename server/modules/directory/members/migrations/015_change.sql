create table members.change (
  county text not null,
  id uuid not null default gen_random_uuid(),
  member_id uuid not null,
  organisation_id uuid not null,
  on_day date not null,
  kind text not null check (kind in ('REGISTERED', 'ADMITTED', 'MADE_FULL', 'MOVED_IN', 'MOVED_OUT', 'SUSPENDED', 'RESTORED', 'DIED', 'RESIGNED', 'REMOVED',
    'OTHER_END', 'DISQUALIFIED', 'CORRECTED_IN', 'CORRECTED_OUT', 'LOST_CONTACT', 'FOUND', 'ABROAD', 'BACK')),
  gain smallint not null check (gain between -1 and 1),
  other_id uuid,
  paper text not null default '',
  recorded_at timestamptz not null default platform.now(),
  place bigint generated always as identity,
  primary key (county, id)
);
create index change_member on members.change (county, member_id);
create index change_organisation on members.change (county, organisation_id, on_day);

alter table members.change enable row level security;
create policy scope on members.change to yigongli_app using (
  exists (select from members.tally t where t.county = change.county and t.organisation_id = change.organisation_id
    and t.path >= nullif(current_setting('app.scope', true), '') and t.path < left(nullif(current_setting('app.scope', true), ''), -1) || '0')
  or exists (select from members.member m where m.county = change.county and m.id = change.member_id)
) with check (true);
create policy jobs on members.change to yigongli_jobs using (true);

comment on table members.change is '党员变动: what happened to a member, on which day and by which paper. The members of a branch at the end of a year are those of its beginning and the sum of `gain`.';
comment on column members.change.county is 'County of the branch.';
comment on column members.change.id is 'Of this change.';
comment on column members.change.member_id is 'Whom it happened to.';
comment on column members.change.organisation_id is 'The branch in whose numbers it counts.';
comment on column members.change.on_day is 'From which day it counts, Asia/Shanghai.';
comment on column members.change.kind is 'What happened.';
comment on column members.change.gain is 'By how many the members of the branch became more: 1, 0 or -1. Whoever is removed after a suspension was not counted any more.';
comment on column members.change.other_id is 'Of a move: the other branch; null for another province or the army.';
comment on column members.change.paper is 'Title or number of the paper that decided it; empty for what was only entered.';
comment on column members.change.recorded_at is 'When it was written down.';
comment on column members.change.place is 'Order of writing.';
