alter table partners.partner add column keyed_by uuid;
comment on column partners.partner.keyed_by is 'The account that was shown the key: what that person may not do in a case, the system may not. Empty for older keys, which take no step in a case.';
