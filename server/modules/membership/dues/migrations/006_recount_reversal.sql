create function dues.recount_reversal(in_county text, reversal uuid) returns void
language sql security definer set search_path = pg_catalog as $$
  update dues.entry r set counted_on = coalesce(p.counted_on, p.on_day) from dues.entry p
  where r.county = in_county and r.id = reversal and p.id = r.reverses and r.kind = 'DUES' and r.counted_on is null
    and starts_with(r.path, nullif(current_setting('app.scope', true), ''))
$$;
comment on function dues.recount_reversal is 'Makes a reversal of dues in the caller''s scope count on the day of its payment. The web side has no policy for updating an entry.';
