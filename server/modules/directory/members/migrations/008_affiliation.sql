-- Where somebody has belonged is asked for by member. A database may have the index already: for two days it stood in 006_belonging.
create index if not exists affiliation_member on members.affiliation (county, member_id);
