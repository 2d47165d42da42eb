-- Members of a county stand in the order of their names, so that the first twenty are not looked for among all.
alter table members.member add column upper text collate "C" not null generated always as (left(path, 27)) stored;
comment on column members.member.upper is 'The first three levels of the path: as a rule the county committee they belong below.';
create index member_upper on members.member (upper, pinyin, id);
