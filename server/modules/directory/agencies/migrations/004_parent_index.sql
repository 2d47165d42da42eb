create index agency_parent on agencies.agency (parent_id);
