create function cases.alike_lately(hashes bytea[], of_procedure text, of_case uuid, done_in text[]) returns setof text
language sql stable security definer set search_path = pg_catalog as $$
  select distinct k.number from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id
  where c.identity_hash = any (hashes) and k.procedure = of_procedure and k.id <> of_case
    and (k.closed_on is null or (k.state = any (done_in) and k.closed_on > platform.today() - 365)) order by 1 limit 5
$$;
comment on function cases.alike_lately is 'As cases.alike, and also those that ended in one of these states within a year: nothing is granted twice unseen.';
