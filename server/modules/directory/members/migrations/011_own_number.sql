create function members.with_number(hashes bytea[], out id uuid, out name text, out organisation_id uuid)
language sql stable security definer set search_path = pg_catalog as $$
  select min(m.id::text)::uuid, min(m.name), min(m.organisation_id::text)::uuid from members.member m
  where m.phone_hash = any (hashes) and m.membership = 'NORMAL' and m.stage in ('FULL', 'PROBATIONARY')
    and not exists (select from platform.account a where a.subject_id = m.id and a.closed_at is null)
  having count(*) = 1
$$;
comment on function members.with_number is 'The one member who left this number and has no account yet. Of a number that several left it says nothing: it cannot tell who is there.';
