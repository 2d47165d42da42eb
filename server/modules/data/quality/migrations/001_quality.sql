create schema quality;

create table quality.finding (
  id uuid primary key default gen_random_uuid(),
  rule text not null,
  organisation_id uuid not null,
  path text collate "C" not null,
  record_id uuid not null,
  name text not null,
  state text not null,
  found_on date not null,
  closed_on date,
  reason text not null default '',
  confirmed_by text not null default '',
  unique (organisation_id, rule, record_id)
);
create index finding_scope on quality.finding (state, path, id);
create index finding_name on quality.finding (name) where state = 'OPEN';
comment on table quality.finding is 'A record that a quality rule has found. A fixed finding is kept for a year.';
comment on column quality.finding.name is 'The name on the record, copied at each check; empty once the finding is fixed.';
comment on column quality.finding.reason is 'Why an officer confirmed that the record is correct.';

select platform.add_job('quality.checkAll', '{}'::json, 'quality.checkAll', 0) where exists (select from members.member);
