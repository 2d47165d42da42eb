-- Counted by the letters on record, a branch gave a number twice once a member with a letter had left it.
create table floating.letter_count (
  county text not null,
  organisation_id uuid not null,
  year integer not null,
  last integer not null,
  primary key (county, organisation_id, year)
);
comment on table floating.letter_count is 'The last number a branch has given to a 党员证明信 in a year.';
comment on column floating.letter_count.year is 'Numbers begin anew with each.';
comment on column floating.letter_count.last is 'The next letter has the number after it.';
-- Which branch wrote a letter is not on record: each to which the member ever belonged goes on after it. A number may be left out; none comes twice.
insert into floating.letter_count (county, organisation_id, year, last)
  select r.county, b.organisation_id, extract(year from e.on_day)::int, max(substring(e.note from '第(\d+)号')::int)
  from floating.entry e join floating.registration r on r.county = e.county and r.id = e.registration_id
  cross join lateral (
    select r.organisation_id union select a.organisation_id from members.affiliation a where a.county = r.county and a.member_id = r.member_id) b
  where e.action = 'CERTIFY' and e.note ~ '第\d+号' group by 1, 2, 3;
