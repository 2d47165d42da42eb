alter table floating.registration add column outside_host text;
comment on column floating.registration.outside_host is 'Name of the current host, if it is not on the platform.';

-- The two checks that demand a host and a branch have generated names.
do $$
declare found_name name;
begin
  for found_name in select conname from pg_constraint where conrelid = 'floating.registration'::regclass and contype = 'c'
    and pg_get_constraintdef(oid) ~ 'PARTICIPATING.*(host_id|branch_id) IS NOT NULL'
  loop
    execute format('alter table floating.registration drop constraint %I', found_name);
  end loop;
end $$;
alter table floating.registration
  add constraint registration_has_host check (state not in ('REPORTED_IN', 'ASSIGNED', 'PARTICIPATING') or host_id is not null or outside_host is not null),
  add constraint registration_has_branch check (state not in ('ASSIGNED', 'PARTICIPATING') or branch_id is not null or outside_host is not null),
  add constraint registration_outside_host check (outside_host is null or (state = 'PARTICIPATING' and host_id is null));
