alter table members.member add column earlier_stages jsonb not null default '[]';
comment on column members.member.earlier_stages is 'Stages before admission that they have left, in their order: `stage`, and `until`, the first day without it.';
