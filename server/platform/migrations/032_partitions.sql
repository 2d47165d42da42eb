-- Partitions events and audit rows by transaction id (docs/adr/0049-partitions.md). Each existing table becomes the first partition: it is
-- read once to check its bound, and neither its rows nor its indexes are written.
create schema partitions;
comment on schema partitions is 'Partitions of platform.event and platform.audit. Only the owner can use it; the platform goes through those two tables.';

do $$
declare
  width constant numeric := 50000000;
  last_position constant bigint := pg_sequence_last_value('platform.event_position_seq');
  parent text;
  primary_key text;
  indexes text[];
  definition text;
  bound numeric;
begin
  -- From PostgreSQL 17 on, a table with its own identity column cannot be attached.
  alter table platform.event alter position drop identity;
  foreach parent in array array['event', 'audit'] loop
    select pg_get_constraintdef(oid) into primary_key from pg_constraint where conrelid = ('platform.' || parent)::regclass and contype = 'p';
    indexes := array(select pg_get_indexdef(indexrelid) from pg_index where indrelid = ('platform.' || parent)::regclass and not indisprimary);
    execute format('select greatest(max(transaction), pg_current_xact_id())::text::numeric + $1 from platform.%I', parent) into bound using width;

    execute format('alter table platform.%I set schema partitions', parent);
    execute format('alter table partitions.%1$s rename to %1$s_1', parent);
    execute format('alter index partitions.%1$s_pkey rename to %1$s_1_pkey', parent);
    execute format('revoke all on partitions.%s_1 from yigongli_app, yigongli_jobs', parent);

    execute format(
      'create table platform.%1$s (like partitions.%1$s_1 including defaults including constraints including comments, %2$s) partition by range (transaction)',
      parent, primary_key);
    execute format('comment on table platform.%I is %L', parent, obj_description(format('partitions.%s_1', parent)::regclass, 'pg_class'));
    foreach definition in array indexes loop
      execute definition;
    end loop;
    if parent = 'event' then
      alter table platform.event alter position add generated always as identity;
      perform setval('platform.event_position_seq', last_position);
    end if;

    execute format('alter table platform.%1$s attach partition partitions.%1$s_1 for values from (minvalue) to (%2$L)', parent, bound);
    execute format('create table partitions.%1$s_2 partition of platform.%1$s for values from (%2$L) to (maxvalue)', parent, bound);
  end loop;
end
$$;

-- The names that these indexes get in a new installation, where a module creates them after this migration.
alter index if exists partitions.audit_actor rename to audit_1_actor_name_transaction_id_idx;
alter index if exists partitions.audit_operation rename to audit_1_operation_transaction_id_idx;

create function platform.add_partition(parent text) returns boolean
language plpgsql security definer set search_path = pg_catalog set lock_timeout = '250ms' as $$
declare
  width constant numeric := 50000000;
  next_id numeric := pg_snapshot_xmax(pg_current_snapshot())::text::numeric;
  number integer;
  low numeric;
  high numeric;
begin
  if parent is null or parent not in ('event', 'audit') then
    raise exception 'parent must be event or audit' using errcode = 'invalid_parameter_value';
  end if;
  -- Serialises callers without blocking reads or writes.
  execute format('lock table only platform.%I in share update exclusive mode', parent);
  select substring(c.relname from '\d+$')::integer, substring(pg_get_expr(c.relpartbound, c.oid) from '\d+')::numeric into strict number, low
  from pg_inherits i join pg_class c on c.oid = i.inhrelid
  where i.inhparent = ('platform.' || parent)::regclass and pg_get_expr(c.relpartbound, c.oid) like '%TO (MAXVALUE)';
  if next_id < low - width / 2 then
    return false;
  end if;
  -- The last partition is normally still empty, so checking its new bound takes no time.
  high := greatest(low, next_id) + width;
  execute format('alter table platform.%1$s detach partition partitions.%1$s_%2$s', parent, number);
  execute format('alter table platform.%1$s attach partition partitions.%1$s_%2$s for values from (%3$L) to (%4$L)', parent, number, low, high);
  execute format('create table partitions.%1$s_%2$s partition of platform.%1$s for values from (%3$L) to (maxvalue)', parent, number + 1, high);
  return true;
exception when lock_not_available then
  return false;
end
$$;
revoke execute on function platform.add_partition from public;
comment on function platform.add_partition is 'When writes approach the open-ended last partition of event or audit, gives it an upper bound and adds a new last one. False if that is not due or the table is busy.';

create function platform.lowest_cursor(names text[]) returns xid8 language plpgsql stable parallel safe as $$
begin
  return (select min(coalesce(p.transaction, '0')) from unnest(names) as n (name) left join platform.projection p on p.name = n.name);
end
$$;
comment on function platform.lowest_cursor is 'The transaction id from which these projections still have to read. Unlike a sub-select, a function lets PostgreSQL drop older partitions before the query starts.';
