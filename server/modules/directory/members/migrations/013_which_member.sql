drop function members.with_number(bytea[]);
create function members.with_number(hashes bytea[]) returns table (id uuid, name text, organisation_id uuid, id_end text)
language sql stable security definer set search_path = pg_catalog as $$
  select m.id, m.name, m.organisation_id, right(m.identity_masked, 4) from members.member m
  where m.phone_hash = any (hashes) and m.membership = 'NORMAL' and m.stage in ('FULL', 'PROBATIONARY')
    and not exists (select from platform.account a where a.subject_id = m.id and a.closed_at is null)
$$;
comment on function members.with_number is 'Members who left this number and have no account yet. Which of several has the telephone is told by the end of the identity number.';
