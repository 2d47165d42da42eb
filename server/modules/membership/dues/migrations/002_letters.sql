create table dues.letter (
  county text not null,
  id uuid not null,
  place bigint generated always as identity,
  member_id uuid not null,
  paid_until text not null check (paid_until ~ '^\d{4}-\d{2}$'),
  primary key (county, id)
);
create index letter_member on dues.letter (member_id, place);
comment on table dues.letter is '党费交至 on the transfer letter with which a member arrived. Their first assessment starts in the next month.';
comment on column dues.letter.id is 'The id of the transfer case.';
comment on column dues.letter.place is 'Order of arrival.';
comment on column dues.letter.paid_until is 'YYYY-MM.';

alter table dues.letter enable row level security;
create policy read on dues.letter for select to yigongli_app using (exists (select from members.member m where m.id = member_id));
create policy add on dues.letter for insert to yigongli_app with check (exists (select from members.member m where m.id = member_id));
create policy jobs on dues.letter to yigongli_jobs using (true);

comment on column dues.assessment.place is 'Order of entry for the member. Of two assessments with the same first month, the later one applies.';
