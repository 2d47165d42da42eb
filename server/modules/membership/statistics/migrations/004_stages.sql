-- Whoever was no member yet on 31 December is counted at the stage of that day.
create or replace function statistics.stock(ids uuid[], of_year integer) returns setof statistics.person
language sql stable security definer set search_path = pg_catalog as $$
  with o as materialized (select r.*, make_date(of_year, 12, 31) as day from statistics.reached(ids, of_year) r)
  select p.* from o join statistics.person p on p.county = o.county and p.organisation_id = o.id and p.year = of_year where o.known is not null
  union all
  select o.county, o.id, of_year, m.id, m.name,
    case when m.stage in ('FULL', 'PROBATIONARY', 'FORMER') and m.joined_on <= o.day
        -- Who applies again has a record that no longer tells of the membership that ended.
        or (select c.gain from members.change c where c.county = m.county and c.member_id = m.id and c.on_day > o.day and c.gain <> 0
          order by c.on_day, c.place limit 1) < 0
      then case when m.full_member_on <= o.day then 'FULL' else 'PROBATIONARY' end
      else coalesce(
        (select s.was->>'stage' from jsonb_array_elements(m.earlier_stages) with ordinality s(was, n) where (s.was->>'until')::date > o.day order by n limit 1),
        case when m.stage in ('APPLICANT', 'ACTIVIST', 'DEVELOPMENT_TARGET') then m.stage
          when m.joined_on is null then 'APPLICANT' else 'DEVELOPMENT_TARGET' end) end,
    m.gender, m.ethnicity, extract(year from m.born_on)::int, m.education
  from o join members.affiliation a on a.county = o.county and a.organisation_id = o.id and a.valid_from <= o.day and (a.valid_to is null or a.valid_to > o.day)
  join members.member m on m.county = a.county and m.id = a.member_id
  where o.known is null
$$;
