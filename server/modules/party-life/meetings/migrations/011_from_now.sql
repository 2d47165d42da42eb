-- What follows members and ends of organisations begins now: on a platform in use it would read all that ever happened first.
insert into platform.projection (name, transaction, position)
  select name, pg_current_xact_id(), 9007199254740991 from unnest(array['meetings.keepRosters', 'meetings.cancelAfterEnd']) as name on conflict do nothing;
