-- An identity number may be kept under the present key or under one before it. Whose record was touched is for the audit alone.
drop function members.taken;
create function members.taken(hashes bytea[], member_id uuid, in_county text, out taken text, out whose uuid, out county text)
language sql stable security definer set search_path = pg_catalog as $$
  select 'IDENTITY_NUMBER', m.id, m.county from members.member m where m.identity_hash = any (hashes) and m.id <> member_id
  union all
  select 'ID', null, null from members.member m where m.id = member_id and m.county <> in_county
  limit 1
$$;
comment on function members.taken is 'Is this identity number registered to somebody else anywhere, or this id in another county?';
