alter table activation.code add column is_due boolean not null default false;
create index code_due on activation.code (expires_at) where is_due;
comment on column activation.code.is_due is 'The mobile number changed at expires_at while there was no SMS, and no code has been issued since. The row opens nothing.';
