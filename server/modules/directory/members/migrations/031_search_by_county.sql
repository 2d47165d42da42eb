-- A search below the top reads the province's matches of a name. With `upper` in the index, it skips other counties without reading their rows.
drop index members.member_name, members.member_spelling;
create index member_name on members.member (plain, id, upper);
create index member_spelling on members.member (pinyin, id, initials, upper);
-- No Chinese syllable starts with i, u or v, so only a few names with Latin letters have such initials.
create index member_latin_initials on members.member (pinyin, id) where initials ~ '[iuv]';
