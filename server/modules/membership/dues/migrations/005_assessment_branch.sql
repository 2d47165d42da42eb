alter table dues.assessment add column branch_id uuid;
comment on column dues.assessment.branch_id is
  'The member''s branch when it was written, so that a former branch can tell its own from later ones. Empty in older rows.';
