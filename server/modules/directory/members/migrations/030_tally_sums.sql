-- Every page of a member list sums the tallies of its scope. With the counts in the index, it reads no table rows.
drop index members.tally_path;
create index tally_path on members.tally (path) include (all_members, full_members);
