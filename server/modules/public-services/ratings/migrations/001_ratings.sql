create schema ratings;

create table ratings.rating (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  last_day date not null,
  secret_hash bytea,
  level text,
  reasons text[] not null default '{}',
  order_id uuid,
  excluded boolean not null default false,
  primary key (county, id),
  check (order_id is not null or not excluded)
);
create index rating_order on ratings.rating (order_id) where order_id is not null;
create index rating_link on ratings.rating (last_day) where secret_hash is not null and order_id is null;
comment on table ratings.rating is 'The link that was sent for the case with the same id, and how it was rated. No office and no scope reads a row: they read sums.';
comment on column ratings.rating.last_day is 'The last day on which it may be rated.';
comment on column ratings.rating.secret_hash is 'SHA-256 of the random secret in the link; emptied after the last day, unless the link follows a bad review.';
comment on column ratings.rating.level is 'Empty until it is rated.';
comment on column ratings.rating.reasons is 'What was good; of a bad review, what was not.';
comment on column ratings.rating.order_id is 'The case that a bad review became.';
comment on column ratings.rating.excluded is 'An appeal against it was upheld: it is counted apart.';

alter table ratings.rating enable row level security;
create policy held on ratings.rating to yigongli_app using (nullif(current_setting('app.record', true), '')::uuid in (id, order_id));
create policy jobs on ratings.rating to yigongli_jobs using (true);

-- Cases that ended before count as not rated.
select platform.add_job('overview.countAgain', '{}'::json, 'overview.countAgain', 0) where exists (select from overview.own);
