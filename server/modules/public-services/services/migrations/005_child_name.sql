create function services.same_child_name(one_county text, one_id uuid, other_county text, other_id uuid) returns boolean
language sql stable security definer set search_path = pg_catalog as $$
  select exists (
    select from cases.concerned a join cases.concerned b using (field, name)
    where field = 'childName' and a.county = one_county and a.case_id = one_id and b.county = other_county and b.case_id = other_id)
$$;
comment on function services.same_child_name is 'Whether two cases give the same name for a child. The other case may belong to another office, so the name is never returned.';
