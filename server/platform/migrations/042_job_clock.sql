create or replace function platform.add_job(task text, payload json, key text, behind int default 0) returns void
language plpgsql security definer set search_path = pg_catalog as $$
begin
  -- A job that is its own key joins the queue of its scheduled runs, so that it never holds two workers.
  -- A worker reads the real clock or the application's, and the job must be due on both.
  perform graphile_worker.add_job(task, payload, queue_name := case when key = task then task end, job_key := key, priority := behind,
    run_at := least(pg_catalog.now(), platform.now()));
end
$$;
