-- platform.add_job dates a job by the earlier of the real clock and the application's, so the lag is measured against the same.
create or replace function status.job_lag() returns integer
language plpgsql stable security definer set search_path = pg_catalog as $$
begin
  return greatest(0, extract(epoch from least(pg_catalog.now(), platform.now()) - least(
    (select min(run_at) from graphile_worker._private_jobs where is_available),
    (select max(last_execution) + interval '1 minute' from graphile_worker._private_known_crontabs))));
end
$$;
