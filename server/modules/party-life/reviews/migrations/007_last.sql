create function reviews.last_of(in_county text, whose uuid) returns table (year text, grade text)
language sql stable security definer set search_path = pg_catalog as $$
  select p.year, p.grade from members.member m
  join reviews.person p on p.county = any (m.former_counties || m.county) and p.member_id = m.id
  join reviews.review r on (r.county, r.organisation_id, r.year) = (p.county, p.organisation_id, p.year) and r.state = 'CLOSED'
  where m.county = in_county and m.id = whose and m.left_on is null and members.reaches(m.path) order by p.year desc, r.closed_on desc limit 1
$$;
comment on function reviews.last_of is 'The last closed review of a member inside the caller''s scope, in whichever branch it was: its year and their grade.';
