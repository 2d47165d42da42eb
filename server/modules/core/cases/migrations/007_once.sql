-- What a person may ask for once a year is known by their identity number, whoever asked, wherever.
create function cases.asked_before(hashes bytea[], of_procedure text, of_case uuid, in_year integer, but_for text[]) returns boolean
language sql stable security definer set search_path = pg_catalog as $$
  select exists (select from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id
    where c.identity_hash = any (hashes) and k.procedure = of_procedure and k.id <> of_case
      and extract(year from k.opened_on) = in_year and k.state <> all (but_for))
$$;
comment on function cases.asked_before is 'Is there another case of the same person for the same thing in this year, but for those in these states? Never says which, whose or where.';
