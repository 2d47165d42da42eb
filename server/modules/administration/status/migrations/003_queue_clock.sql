-- platform.add_job dates a job by the earlier of the real clock and the application's, so its age is measured against the same.
create or replace function status.job_lag() returns integer
language plpgsql stable security definer set search_path = pg_catalog as $$
begin
  return greatest(0, extract(epoch from least(pg_catalog.now(), platform.now()) - least(
    (select min(run_at) from graphile_worker._private_jobs where is_available),
    (select max(last_execution) + interval '1 minute' from graphile_worker._private_known_crontabs))));
end
$$;

create or replace function status.failures() returns table (job text, item text, error text)
language plpgsql stable security definer set search_path = pg_catalog as $$
begin
  return query
    select j.task_identifier, null::text, j.last_error from graphile_worker.jobs j
    where j.last_error is not null and j.run_at > least(pg_catalog.now(), platform.now()) - interval '7 days'
    union all select f.job, f.item, f.error from platform.job_failure f
    union all select p.name, null, p.failure from platform.projection p where p.failure is not null;
end
$$;
