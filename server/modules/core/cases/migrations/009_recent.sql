-- Numbers are counted among what is open or has ended lately, however many years are on record: of the place that received it, and of a county.
create index case_recent on cases.case (received_by, closed_on, procedure);
create index case_recent_county on cases.case (county, closed_on, procedure);
comment on column cases.case.late is 'It is open and its time has run out; marked every night, and within the minute where minutes or hours were given.';
