-- What moved rectifications is gone with their table; a job that still waits for it would wait for ever.
do $$ begin
  if to_regprocedure('graphile_worker.remove_job(text)') is not null then
    perform graphile_worker.remove_job('reviews.moveRectifications');
  end if;
end $$;
