-- Whoever registered an absence, or changed what was registered, does not issue the pass for it.
alter table floating.registration add column hands uuid[] not null default '{}';
comment on column floating.registration.hands is 'Accounts that registered it or changed what was registered.';
