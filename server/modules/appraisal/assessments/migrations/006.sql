create table assessments.appraisal (
  county text not null,
  assessment_id uuid not null,
  state text not null,
  focus text not null,
  meets_on date not null,
  content_hash bytea not null,
  ballots integer not null default 0,
  version integer not null default 1,
  primary key (county, assessment_id),
  foreign key (county, assessment_id) references assessments.assessment
);
comment on table assessments.appraisal is '述职评议: the meeting in which the secretaries of the units report.';
comment on column assessments.appraisal.assessment_id is 'The assessment whose frame it is held in.';
comment on column assessments.appraisal.state is 'As appraisalStates in contract/appraisals.ts.';
comment on column assessments.appraisal.focus is 'What the secretaries are asked to speak of this year.';
comment on column assessments.appraisal.meets_on is 'The day of the meeting.';
comment on column assessments.appraisal.content_hash is 'Of the last plan, so that the same request twice is recognised.';
comment on column assessments.appraisal.ballots is 'How many from phones were counted; 0 until then.';

create table assessments.secretary (
  county text not null,
  assessment_id uuid not null,
  member_id uuid not null,
  path text collate "C" not null,
  name text not null,
  unit_name text not null,
  area_code text not null,
  facts jsonb not null,
  words text not null default '',
  remark text not null default '',
  comment text not null default '',
  votes jsonb,
  band text,
  version integer not null default 1,
  primary key (county, assessment_id, member_id),
  foreign key (county, assessment_id) references assessments.appraisal
);
create index secretary_member on assessments.secretary (member_id);
comment on table assessments.secretary is 'A secretary who reports. Its path is that of the assessing organisation: the unit does not read it.';
comment on column assessments.secretary.assessment_id is 'The appraisal.';
comment on column assessments.secretary.unit_name is 'What they are the secretary of.';
comment on column assessments.secretary.area_code is 'Of that unit: the order in which they are listed.';
comment on column assessments.secretary.facts is 'What the unit''s records showed when the meeting began, by indicator.';
comment on column assessments.secretary.words is 'What the secretary says beside the records.';
comment on column assessments.secretary.remark is '审阅意见, of whoever read it beforehand.';
comment on column assessments.secretary.comment is '点评.';
comment on column assessments.secretary.votes is 'By band, phones and paper together; null unless five at least voted on this person.';
comment on column assessments.secretary.band is '综合评价等次.';

create table assessments.voter (
  county text not null,
  assessment_id uuid not null,
  member_id uuid not null,
  path text collate "C" not null,
  name text not null,
  box_id uuid,
  primary key (county, assessment_id, member_id),
  foreign key (county, assessment_id) references assessments.appraisal
);
create index voter_member on assessments.voter (member_id);
comment on table assessments.voter is 'Who may vote in a 民主测评. No ballot is in any table.';
comment on column assessments.voter.assessment_id is 'The appraisal.';
comment on column assessments.voter.box_id is 'The box for which they took their token; null until then.';

alter table assessments.voter enable row level security;
create policy jobs on assessments.voter to yigongli_jobs using (true);
create policy scope on assessments.voter to yigongli_app
  using (starts_with(path, nullif(current_setting('app.scope', true), '')) or member_id = any (nullif(current_setting('app.self', true), '')::uuid[]));

alter table assessments.secretary enable row level security;
create policy jobs on assessments.secretary to yigongli_jobs using (true);
create policy scope on assessments.secretary to yigongli_app
  using (starts_with(path, nullif(current_setting('app.scope', true), '')) or member_id = any (nullif(current_setting('app.self', true), '')::uuid[]));
-- Voters read the reports while the meeting lasts.
create policy heard on assessments.secretary for select to yigongli_app using (exists (
  select from assessments.voter v join assessments.appraisal a using (county, assessment_id)
  where v.county = secretary.county and v.assessment_id = secretary.assessment_id and a.state = 'DURING'
    and v.member_id = any (nullif(current_setting('app.self', true), '')::uuid[])));
