-- Whom we trust stands in one ledger (platform.trusted_key); here stays what signs.
insert into platform.trusted_key (purpose, kid, holder_id, area, public_x, public_y, valid_from, valid_until)
  select 'floating.issuer', kid, organisation_id, county, public_x, public_y, valid_from, valid_until from floating.issuer_key;
insert into platform.withdrawal (purpose, kid, as_of, by_name, reason)
  select 'floating.issuer', kid, withdrawn_at, '', reason from floating.issuer_key where withdrawn_at is not null;
insert into platform.trusted_key (purpose, kid, name, area, public_x, public_y, valid_from)
  select 'floating.partner', kid, name, area_code, public_x, public_y, since::timestamp at time zone 'Asia/Shanghai' from floating.partner;
drop table floating.partner;
drop index floating.issuer_key_organisation;
alter table floating.issuer_key drop column public_x, drop column public_y, drop column valid_from, drop column valid_until,
  drop column withdrawn_at, drop column reason;
create index issuer_key_organisation on floating.issuer_key (county, organisation_id);
comment on table floating.issuer_key is 'Keys that sign passes, one committee''s at a time. When and whether each counts stands in platform.trusted_key.';
