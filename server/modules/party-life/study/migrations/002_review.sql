alter table study.pack
  add column is_published boolean not null default true,
  add column pending jsonb,
  add column review jsonb;
comment on column study.pack.is_published is 'False until a new pack has passed its three reviews. Packs from before reviews were required stay published.';
comment on column study.pack.pending is 'The latest content, until it passes its reviews and replaces these columns: {title, summary, parts, bytes, minutes, expiresOn, version}.';
comment on column study.pack.review is 'The latest study-pack case: {caseId, state, returnReason}.';
