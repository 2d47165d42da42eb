-- Every response with a case calls this function. In SQL it was planned again for each call, which cost more than running it.
create or replace function cases.concerning(hashes bytea[]) returns table (county text, case_id uuid, field text)
language plpgsql stable security definer rows 5 set search_path = pg_catalog, pg_temp as $$
begin
  -- The sub-select hides the array's length, so that PostgreSQL keeps the generic plan.
  return query select c.county, c.case_id, c.field from cases.concerned c where c.identity_hash = any ((select hashes)::bytea[]);
end $$;
