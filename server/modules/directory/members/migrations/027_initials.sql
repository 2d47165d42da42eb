-- A search by initials is sorted by pinyin. With the initials in that index, PostgreSQL skips other names without reading their rows.
create index member_spelling on members.member (pinyin, id, initials);
drop index members.member_pinyin;
drop index members.member_initials;
