create schema maps;

create table maps.base (
  area_code text not null references areas.area (code),
  kind text not null,
  approval text not null,
  address_sealed bytea,
  primary key (area_code, kind),
  check ((kind = 'TILES') = (address_sealed is not null))
);
comment on table maps.base is 'Official base maps that a government has loaded for its area and those below.';
comment on column maps.base.area_code is 'The area of that government.';
comment on column maps.base.kind is 'Boundaries from a file, or tiles of 天地图.';
comment on column maps.base.approval is '审图号, which stands on every map that shows it.';
comment on column maps.base.address_sealed is 'Where the tiles are fetched, with the key.';

create table maps.boundary (
  area_code text not null references areas.area (code),
  place integer not null,
  name text not null,
  code text,
  rings jsonb not null,
  primary key (area_code, place)
);
comment on table maps.boundary is 'The polygons of an official file.';
comment on column maps.boundary.area_code is 'The area for which the file was loaded.';
comment on column maps.boundary.place is 'Its place in the file.';
comment on column maps.boundary.code is 'The area that it bounds, where the file says it.';
comment on column maps.boundary.rings is 'Its parts and holes, each a list of corners in degrees east and north.';
