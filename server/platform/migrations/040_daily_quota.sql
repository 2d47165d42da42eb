create table platform.daily_quota (
  account_id uuid not null,
  kind text not null,
  day date not null,
  used integer not null,
  requests bigint[] not null,
  primary key (account_id, kind, day)
);
comment on table platform.daily_quota is 'Personal records that an account has read or exported on one day, shared by all processes. Deleted the next night.';
comment on column platform.daily_quota.kind is 'The name of the quota, such as read or export.';
comment on column platform.daily_quota.day is 'The day in Asia/Shanghai.';
comment on column platform.daily_quota.used is 'Rows counted so far.';
comment on column platform.daily_quota.requests is 'Hashes of the counted requests, so that repeating one is free.';
