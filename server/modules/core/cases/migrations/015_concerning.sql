create function cases.concerning(hashes bytea[]) returns table (county text, case_id uuid, field text)
language sql stable security definer rows 5 set search_path = pg_catalog as $$
  select c.county, c.case_id, c.field from cases.concerned c where c.identity_hash = any (hashes)
$$;
comment on function cases.concerning is 'The cases that concern the person with this number, in whatever county, and under which question. Never says who they are.';

drop function cases.alike, cases.alike_lately, cases.asked_before;
