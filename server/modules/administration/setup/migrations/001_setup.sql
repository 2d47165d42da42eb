create schema setup;

create table setup.installation (
  singleton boolean primary key default true check (singleton),
  display_name text check (length(display_name) between 1 and 32),
  logo bytea,
  link_hash bytea,
  link_until timestamptz,
  in_progress boolean not null default false
);
comment on table setup.installation is 'Settings of the whole installation; always exactly one row.';
comment on column setup.installation.singleton is 'Allows one row only.';
comment on column setup.installation.logo is 'A PNG of 192 by 192 pixels; null for the product''s own icon.';
comment on column setup.installation.link_hash is 'SHA-256 of the token in the one-time set-up link; null once it is used.';
comment on column setup.installation.in_progress is 'True from npm run setup until an administrator finishes the wizard.';

insert into setup.installation default values;
