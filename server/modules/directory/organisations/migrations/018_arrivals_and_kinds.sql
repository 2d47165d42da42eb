alter table organisations.organisation add column arrived_on date;
comment on column organisations.organisation.arrived_on is 'Day on which it transferred in from outside the platform. It does not count here before that day.';

alter table organisations.affiliation add column former_kind text;
comment on column organisations.affiliation.former_kind is 'Kind in this period, if the kind has changed since; otherwise null.';

comment on table organisations.go_live is '上线日期: the day from which duties apply. The nearest row at or above an organisation holds; without one no period is excluded.';
comment on column organisations.go_live.organisation_id is 'The top organisation, or one that came from outside the installation.';

-- A failed transfer into the platform and cached statistics do not keep an import from being undone.
create or replace function organisations.in_use(ids uuid[], keyed_only boolean) returns setof uuid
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
        'identity.post_proposal', 'quality.finding', 'analytics.stale', 'statistics.count')
      and (not keyed_only or (keyed and name <> 'platform.agreement'))
  loop
    return query execute format('select distinct %1$I from %2$s where %1$I in (select unnest($1)) and %3$s', ref.attname, ref.relation,
      case when ref.keyed and ref.attname = 'organisation_id' then 'county = any ($2)'
        when ref.name = 'cases.case' and ref.attname = 'about_id'
          then $q$not (procedure = 'transfer-whole-in' and state in ('REFUSED', 'WITHDRAWN'))$q$
        else 'true' end) using ids, counties;
  end loop;
end
$$;
