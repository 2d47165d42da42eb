create table platform.job_failure (
  job text not null,
  item text not null,
  error text not null,
  failed_at timestamptz not null,
  primary key (job, item)
);
comment on table platform.job_failure is 'Items that a job failed to process. A row stays until the item succeeds, or for seven days.';
comment on column platform.job_failure.job is 'The name of the job.';
comment on column platform.job_failure.item is 'The id of the item.';
comment on column platform.job_failure.error is 'A summary of the latest error, without data values.';
comment on column platform.job_failure.failed_at is 'When the item last failed.';
