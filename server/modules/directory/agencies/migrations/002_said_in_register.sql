-- What an agency says of itself is an entry of the register of stations, which has its versions.
alter table agencies.agency drop column version;
