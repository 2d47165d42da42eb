-- A number is a row or a key, not a column: what is counted is defined where its records are, and a new measure needs no migration.
create table overview.renamed (was text primary key, measure text not null);
insert into overview.renamed values
  ('branches', 'branches'), ('members', 'members'), ('full_members', 'fullMembers'), ('floating', 'floating'), ('gatherings', 'gatherings'),
  ('general_meetings', 'held.GENERAL_MEETING'), ('committee_meetings', 'held.COMMITTEE_MEETING'), ('group_meetings', 'held.GROUP_MEETING'),
  ('party_lectures', 'held.PARTY_LECTURE'), ('theme_days', 'held.THEME_DAY'), ('org_life_meetings', 'held.ORG_LIFE_MEETING'),
  ('democratic_reviews', 'held.DEMOCRATIC_REVIEW'), ('theory_studies', 'held.THEORY_STUDY'), ('expected', 'expected'), ('present', 'present'),
  ('sign_ins', 'signIns'), ('duties_met', 'dutiesMet'), ('duties_due', 'dutiesDue'), ('duties_missed', 'dutiesMissed');

alter table overview.own rename to own_before;
alter table overview.rollup rename to rollup_before;
alter index overview.own_pkey rename to own_before_pkey;
alter index overview.rollup_pkey rename to rollup_before_pkey;

create table overview.own (
  county text not null check (length(county) = 6),
  organisation_id uuid not null,
  period text collate "C" not null check (length(period) in (3, 7, 10)),
  numbers jsonb not null,
  primary key (county, organisation_id, period)
) with (fillfactor = 85);
create table overview.rollup (
  county text not null check (length(county) = 6),
  organisation_id uuid not null,
  period text collate "C" not null check (length(period) in (3, 7, 10)),
  measure text collate "C" not null,
  value integer not null,
  primary key (county, organisation_id, period, measure)
) with (fillfactor = 85);

insert into overview.own
select o.county, o.organisation_id, o.period, jsonb_object_agg(case when r.was = 'gatherings' and length(o.period) = 10 then 'begun' else r.measure end, c.value)
from overview.own_before o cross join lateral jsonb_each(to_jsonb(o)) c join overview.renamed r on r.was = c.key
where c.value <> '0' group by 1, 2, 3;
insert into overview.rollup
select o.county, o.organisation_id, o.period, case when r.was = 'gatherings' and length(o.period) = 10 then 'begun' else r.measure end, c.value::int
from overview.rollup_before o cross join lateral jsonb_each(to_jsonb(o)) c join overview.renamed r on r.was = c.key
where c.value <> '0';

drop table overview.own_before, overview.rollup_before, overview.renamed;

comment on table overview.own is 'What an organisation itself has and did, recomputed from the records whenever something happens to it. No row means nothing.';
comment on column overview.own.period is '`now` for what is counted as it stands, `2026-03` for a month, `2026-03-31` for a day; Asia/Shanghai.';
comment on column overview.own.numbers is 'What is not 0, by measure; contract/measures.ts says what each one counts.';
comment on table overview.rollup is 'What lies below an organisation, added up: always the sum of overview.own over all others whose place names it.';
comment on column overview.rollup.county is 'County of the organisation the sum belongs to, not of those it adds up.';
comment on column overview.rollup.value is 'How many, below the organisation.';
comment on column overview.rollup.measure is 'What is counted, as in contract/measures.ts.';
