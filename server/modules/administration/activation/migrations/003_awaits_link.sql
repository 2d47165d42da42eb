alter table activation.code add column awaits_link boolean not null default false;
create index code_awaits_link on activation.code (expires_at) where awaits_link;
comment on column activation.code.awaits_link is 'An unlinked account had the name and mobile number of this member when the record changed. It may have been linked since.';
