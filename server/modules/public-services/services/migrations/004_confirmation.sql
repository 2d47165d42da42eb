create table services.catalogue_confirmation (
  organisation_id uuid primary key,
  by_name text not null,
  confirmed_at timestamptz not null default platform.now()
);
comment on table services.catalogue_confirmation is 'A top administrator has checked the catalogue against the local list of items.';
comment on column services.catalogue_confirmation.organisation_id is 'The top organisation.';
comment on column services.version.from_day is 'Its first day: after the day of agreement, or the same day for a top administrator''s change. Of two versions with the same day the later holds.';
