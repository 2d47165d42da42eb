alter table members.member add column month_only jsonb not null default '{}';
comment on column members.member.month_only is
  'Dates of which only the month is known, as {"joinedOn": "1985-03-01"}. An entry applies while the date still has that value, so writing another day makes it exact.';

create function members.registered_numbers(hashes bytea[]) returns table (identity_hash bytea, id uuid, county text)
language sql stable security definer set search_path = pg_catalog as $$
  select m.identity_hash, m.id, m.county from members.member m where m.identity_hash = any (hashes)
$$;
comment on function members.registered_numbers is 'members.taken for many identity numbers: who has them, in any scope. The ids are for the audit only.';

-- Found in the catalogue, so that a table added later protects its members too.
create function members.referenced(ids uuid[], counties text[]) returns setof uuid
language plpgsql stable security definer set search_path = pg_catalog as $$
declare
  reference record;
begin
  ids := array(select m.id from members.member m where m.id = any (ids) and members.reaches(m.path));
  for reference in
    select c.oid::regclass as relation, a.attname,
      exists (select from pg_attribute k where k.attrelid = c.oid and k.attname = 'county' and not k.attisdropped) as has_county
    from pg_attribute a join pg_class c on c.oid = a.attrelid
    where c.relkind in ('r', 'p') and not c.relispartition and a.attname in ('member_id', 'other_member_id') and a.atttypid = 'uuid'::regtype
      and c.relnamespace::regnamespace::text not in ('members', 'identity')
  loop
    -- Where the county leads the index, it keeps a large table from being read whole; elsewhere a record may lie in another county.
    return query execute format('select distinct %1$I from %2$s where %1$I = any ($1) and %3$s', reference.attname, reference.relation,
      case when reference.has_county and reference.relation::text like 'meetings.%' then 'county = any ($2)' else 'true' end) using ids, counties;
  end loop;
end $$;
comment on function members.referenced is 'Those of these members in scope to whom a record of another module refers; undoing an import keeps them.';
