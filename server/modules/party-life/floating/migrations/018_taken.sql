-- Hosts find a registration, and doors a copy, by its id alone; the tables are split by county, so no key keeps two counties from using one id.
create function floating.taken(of_id uuid, in_county text) returns boolean
language sql stable security definer set search_path = pg_catalog as $$
  select exists (select from floating.registration r where r.id = of_id and r.county <> in_county)
    or exists (select from floating.copy c where c.id = of_id and c.county <> in_county)
$$;
comment on function floating.taken is 'Is this id that of a registration or of a copy in another county? Never says whose.';
