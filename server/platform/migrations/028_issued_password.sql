alter table platform.account add column must_change_password boolean not null default false;
comment on column platform.account.must_change_password is 'The operator issued the password, and the user has not replaced it yet.';

-- The audit row of an issued password has no acting account.
update platform.account a set must_change_password = true
from (
  select distinct on (subject_id) subject_id, account_id from platform.audit
  where operation = 'identity.setPassword' order by subject_id, at desc
) latest
where a.id = latest.subject_id and latest.account_id is null and a.password_hash is not null;
