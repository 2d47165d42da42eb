alter table organisations.organisation
  add column established_precision text not null default 'DAY' check (established_precision in ('DAY', 'MONTH', 'YEAR', 'UNKNOWN'));
comment on column organisations.organisation.established_precision is
  'How much of established_on is known. For a month or year it holds the first day; when unknown, 1921-07-01.';
comment on column organisations.organisation.county is
  'Storage key of the organisation''s records: the first six digits of its area, unless it had records when its area was corrected to another county.';
comment on table organisations.organisation is
  'Organisations as they stand now. An ended one keeps its row; only undoing an import deletes rows, and only unused ones.';
create index organisation_area on organisations.organisation (area_code text_pattern_ops);

-- Most references to organisations have no foreign key, so they are found by their column names. That covers tables of later modules too.
create function organisations.in_use(ids uuid[], keyed_only boolean) returns setof uuid
language plpgsql stable security definer set search_path = pg_catalog as $$
declare
  ref record;
  counties text[] := array(select distinct county from organisations.organisation where id = any (ids));
begin
  for ref in
    select * from (
      select c.oid::regclass as relation, n.nspname || '.' || c.relname as name, a.attname,
        exists (select from pg_attribute k where k.attrelid = c.oid and k.attname = 'county') as keyed
      from pg_class c join pg_namespace n on n.oid = c.relnamespace join pg_attribute a on a.attrelid = c.oid and a.atttypid = 'uuid'::regtype
      where c.relkind in ('r', 'p') and not c.relispartition and n.nspname not in ('overview', 'duties', 'imports')
        and has_table_privilege(c.oid, 'select')
        and a.attname in ('organisation_id', 'node_id', 'received_by', 'about_id', 'other_id', 'unit_id', 'holder_id', 'host_id', 'branch_id',
          'group_id', 'issuer_id')) r
    where name not in ('platform.event', 'members.tally', 'exchange.roster_due', 'organisations.affiliation', 'organisations.term',
        'identity.post_proposal')
      and (not keyed_only or (keyed and name <> 'platform.agreement'))
  loop
    return query execute format('select distinct %1$I from %2$s where %1$I in (select unnest($1)) and %3$s', ref.attname, ref.relation,
      case when ref.keyed and ref.attname = 'organisation_id' then 'county = any ($2)' else 'true' end) using ids, counties;
  end loop;
end
$$;
comment on function organisations.in_use is
  'Those of these organisations that a record refers to, possibly repeated. Computed rows and logs do not count. keyed_only: only records stored by county.';
