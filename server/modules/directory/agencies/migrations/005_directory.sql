alter table agencies.agency add column version integer not null default 0;
comment on column agencies.agency.version is 'Counts the changes of its name, contact data and matters.';

create table agencies.served_bounds (
  area_code text primary key references areas.area (code),
  west double precision not null,
  east double precision not null,
  south double precision not null,
  north double precision not null,
  check (west < east and south < north)
);
comment on table agencies.served_bounds is 'The rectangle around the served area, in degrees east and north, as a top administrator entered it.';
comment on column agencies.served_bounds.west is 'Least longitude in degrees.';
comment on column agencies.served_bounds.east is 'Greatest longitude in degrees.';
comment on column agencies.served_bounds.south is 'Least latitude in degrees.';
comment on column agencies.served_bounds.north is 'Greatest latitude in degrees.';
