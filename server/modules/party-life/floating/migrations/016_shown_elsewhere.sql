-- A number is shown without a copy, and one person has several copies: whose it is counts, where that is known.
drop function floating.shown_elsewhere(uuid, timestamptz, uuid, interval);
create function floating.shown_elsewhere(of_copy uuid, of_member uuid, at timestamptz, not_at uuid, within interval) returns boolean
language sql stable security definer set search_path = pg_catalog as $$
  select exists (select from floating.door_check d where (d.copy_id = of_copy or d.member_id = of_member) and d.gathering_id <> not_at
    and d.device_at between at - within and at + within)
$$;
comment on function floating.shown_elsewhere is 'Was this copy, or anything else of this member, shown at another gathering at nearly the same time? Never says where.';
create index door_check_member on floating.door_check (member_id, device_at) where member_id is not null;
