-- A name is found with whichever dot between its parts, and without one.
alter table members.member
  add column plain text collate "C" not null generated always as (translate(name, '·•・‧.．∙⋅ ', '')) stored;
comment on column members.member.plain is 'The name without dots and spaces, as it is looked for.';
drop index members.member_name;
create index member_name on members.member (plain, id);

-- Surnames with a reading of their own were spelt like the word.
update members.member m
set pinyin = s.right || substr(m.pinyin, length(s.wrong) + 1), initials = left(s.right, 1) || substr(m.initials, 2)
from (values ('乐', 'le', 'yue'), ('仇', 'chou', 'qiu'), ('六', 'liu', 'lu'), ('区', 'qu', 'ou'), ('单', 'dan', 'shan'), ('句', 'ju', 'gou'),
  ('召', 'zhao', 'shao'), ('员', 'yuan', 'yun'), ('尉迟', 'weichi', 'yuchi'), ('折', 'zhe', 'she'), ('於', 'wu', 'yu'), ('曾', 'ceng', 'zeng'),
  ('朴', 'pu', 'piao'), ('查', 'cha', 'zha'), ('牟', 'mu', 'mou'), ('盖', 'gai', 'ge'), ('繁', 'fan', 'po'), ('缪', 'miu', 'miao'),
  ('能', 'neng', 'nai'), ('薄', 'bao', 'bo'), ('解', 'jie', 'xie'), ('郄', 'xi', 'qie'), ('郗', 'chi', 'xi'), ('都', 'dou', 'du')) as s(surname, wrong, "right")
where starts_with(m.name, s.surname) and starts_with(m.pinyin, s.wrong);
