create schema status;

create table status.backup (
  id uuid primary key,
  finished_at timestamptz not null,
  bytes bigint not null
);
comment on table status.backup is 'One row for each completed run of npm run backup.';
comment on column status.backup.finished_at is 'When the backup was complete.';
comment on column status.backup.bytes is 'The size of the backup.';

-- The queue uses real time, whatever the clock of the application shows.
create function status.failures() returns table (job text, item text, error text)
language plpgsql stable security definer set search_path = pg_catalog as $$
begin
  return query
    select j.task_identifier, null::text, j.last_error from graphile_worker.jobs j
    where j.last_error is not null and j.run_at > pg_catalog.now() - interval '7 days'
    union all select f.job, f.item, f.error from platform.job_failure f
    union all select p.name, null, p.failure from platform.projection p where p.failure is not null;
end
$$;
revoke execute on function status.failures from public;
comment on function status.failures is 'Failed runs, items and projections. Requests may not read the queue itself, which holds payloads.';

create function status.job_lag() returns integer
language plpgsql stable security definer set search_path = pg_catalog as $$
begin
  return greatest(0, extract(epoch from pg_catalog.now() - least(
    (select min(run_at) from graphile_worker._private_jobs where is_available),
    (select max(last_execution) + interval '1 minute' from graphile_worker._private_known_crontabs))));
end
$$;
revoke execute on function status.job_lag from public;
comment on function status.job_lag is 'Seconds that the oldest due job has waited. It also grows while no worker queues the jobs of each minute.';

create function status.undelivered_sms() returns integer
language sql stable security definer set search_path = pg_catalog as $$
  select count(*)::int from sms.message where at > platform.now() - interval '1 day' and (outcome <> 'ACCEPTED' or delivery = 'UNDELIVERED')
$$;
revoke execute on function status.undelivered_sms from public;
comment on function status.undelivered_sms is 'Counts the text messages of the last day whose latest try failed. A metrics request has no post, so it cannot read the log.';
