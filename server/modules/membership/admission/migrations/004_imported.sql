alter table admission.way add column imported boolean not null default false;
comment on column admission.way.imported is 'The case continues an admission from before the platform, so it is not a new application.';
