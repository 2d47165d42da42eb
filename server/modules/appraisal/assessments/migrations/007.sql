alter table assessments.pad add column edited_at jsonb not null default '{}';
comment on column assessments.pad.edited_at is 'By indicator code: when the expert last edited its mark or reason, in milliseconds since 1970. An older edit is ignored.';
