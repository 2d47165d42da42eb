-- Plain fields stand together, so that a further one needs no migration.
alter table organisations.organisation add column particulars jsonb not null default '{}' check (jsonb_typeof(particulars) = 'object');
comment on column organisations.organisation.particulars is '登记信息: contact, address and other plain fields, by their names in contract/particulars.ts; absent when not known.';
update organisations.organisation
  set particulars = jsonb_strip_nulls(jsonb_build_object('contactName', nullif(contact_name, ''), 'contactPhone', nullif(contact_phone, '')))
  where contact_name <> '' or contact_phone <> '';
alter table organisations.organisation drop column contact_name, drop column contact_phone;
