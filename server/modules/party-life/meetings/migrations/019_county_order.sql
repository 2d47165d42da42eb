-- A county's newest gatherings. The first three labels of a path name the county's committee.
create index gathering_county_time on meetings.gathering (left(path, 27), planned_start desc, id desc);
