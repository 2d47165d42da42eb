alter table members.change add column case_id uuid, add column replaced jsonb, add column entered_on date;
comment on column members.change.case_id is 'The case that decided it. Empty without one, and for the entries of earlier releases, whose paper has its number.';
comment on column members.change.replaced is 'The values that it replaced, for an undo: status, groupId and registration. Empty for the entries of earlier releases.';
comment on column members.change.entered_on is 'The day that was entered, if it was impossible and on_day was used instead.';

create table members.voided_change (
  county text not null,
  id uuid not null,
  member_id uuid not null,
  organisation_id uuid not null,
  on_day date not null,
  kind text not null,
  gain smallint not null,
  other_id uuid,
  paper text not null,
  recorded_at timestamptz not null,
  place bigint not null,
  correction_id uuid not null,
  amended_to date,
  reason text not null,
  by_name text not null,
  voided_at timestamptz not null default platform.now(),
  primary key (county, id)
);
create index voided_change_member on members.voided_change (county, member_id);
create index voided_change_organisation on members.voided_change (county, organisation_id);
comment on table members.voided_change is 'Rows of members.change that were entered by mistake, with the columns that they had there. Only a locked year still counts them.';
comment on column members.voided_change.id is 'Its id in members.change, or a new one if the amended entry has kept that id.';
comment on column members.voided_change.gain is 'What it added to the members of the branch: 1, 0 or -1.';
comment on column members.voided_change.paper is 'Title or number of its document.';
comment on column members.voided_change.place is 'Its place in members.change.';
comment on column members.voided_change.correction_id is 'The request that voided it.';
comment on column members.voided_change.amended_to is 'The day of the entry that replaced it; empty if none did.';
comment on column members.voided_change.by_name is 'Who asked for the correction.';

alter table members.voided_change enable row level security;
create policy read on members.voided_change for select to yigongli_app using (
  exists (select from members.tally t where t.county = voided_change.county and t.organisation_id = voided_change.organisation_id
    and starts_with(t.path, nullif(current_setting('app.scope', true), '')))
  or exists (select from members.member m where m.county = voided_change.county and m.id = voided_change.member_id)
);
create policy add on members.voided_change for insert to yigongli_app with check (true);
create policy jobs on members.voided_change to yigongli_jobs using (true);

create function members.name_in_ledger(in_county text, whose uuid, branch uuid) returns text
language sql stable security definer set search_path = pg_catalog as $$
  select m.name from members.member m where m.county = in_county and m.id = whose and (members.reaches(m.path) or (
    exists (select from members.tally t where t.county = in_county and t.organisation_id = branch and members.reaches(t.path))
    and (exists (select from members.change c where c.county = in_county and c.member_id = whose and c.organisation_id = branch)
      or exists (select from members.voided_change v where v.county = in_county and v.member_id = whose and v.organisation_id = branch))))
$$;
comment on function members.name_in_ledger is 'The name of a member in the ledger of a branch in scope, also after they have left.';

create function members.find_stub(whose uuid) returns setof members.member
language sql stable security definer set search_path = pg_catalog as $$
  select m.* from members.member m where m.id = whose and members.reaches(m.path)
    and not exists (select from members.member o where o.id = whose and o.left_on is null)
  order by m.version desc limit 1
$$;
comment on function members.find_stub is 'The last record of a member in scope who has left the province.';

create function members.restore_stub(in_county text, whose uuid) returns void
language sql security definer set search_path = pg_catalog as $$
  update members.member set left_on = null where county = in_county and (county, id) in (select county, id from members.find_stub(whose))
$$;
comment on function members.restore_stub is 'Makes that record visible again when its transfer is voided. The caller then stores the identity number.';
