create schema training;

create table training.class (
  id uuid primary key,
  quotas jsonb not null,
  min_attendance_percent integer not null check (min_attendance_percent between 0 and 100),
  version integer not null default 1
);
comment on table training.class is 'Optional settings of the training-class case with this id.';
comment on column training.class.quotas is '[{organisationId, places}]: the most places that each organisation and those below it may take.';
comment on column training.class.min_attendance_percent is 'The share of the timetable''s minutes that a learner must attend to graduate.';

create table training.lesson (
  id uuid primary key,
  class_id uuid not null,
  organisation_id uuid not null,
  title text not null,
  mode text not null,
  starts_at timestamptz not null,
  ends_at timestamptz not null,
  room_id uuid,
  room_name text not null,
  teacher_id uuid,
  teacher_name text not null,
  pack_id uuid,
  code text not null,
  content_hash bytea not null,
  version integer not null default 1,
  check (ends_at > starts_at)
);
create index lesson_class on training.lesson (class_id, starts_at);
create index lesson_end on training.lesson (ends_at);
comment on table training.lesson is 'One session in the timetable of a class.';
comment on column training.lesson.mode is 'On site, in a video room, or an online course.';
comment on column training.lesson.room_name is 'Copied from the register when the lesson is saved.';
comment on column training.lesson.teacher_name is 'Copied from the register when the lesson is saved.';
comment on column training.lesson.code is 'Six random digits for check-in. Only organisers are shown it.';
comment on column training.lesson.content_hash is 'Hash of the last input, to recognise a repeated request.';

create table training.attendance (
  lesson_id uuid not null references training.lesson on delete cascade,
  member_id uuid not null,
  path text collate "C" not null,
  state text not null,
  reason text not null default '',
  marked_at timestamptz not null,
  primary key (lesson_id, member_id)
);
create index attendance_leave on training.attendance (path) where state = 'LEAVE_REQUESTED';
comment on table training.attendance is 'A learner''s check-in, roll-call mark or leave for one lesson.';
comment on column training.attendance.path is 'Path of the organisation that runs the class.';
comment on column training.attendance.reason is 'The learner''s reason for leave.';
comment on column training.attendance.marked_at is 'When the mark was made on its device. A mark replaces only an earlier one.';

create table training.exam (
  class_id uuid primary key,
  organisation_id uuid not null,
  title text not null,
  opens_at timestamptz not null,
  closes_at timestamptz not null,
  keys_public_at timestamptz not null,
  minutes integer not null check (minutes > 0),
  max_attempts integer not null check (max_attempts > 0),
  pass_percent integer not null check (pass_percent between 1 and 100),
  sections jsonb not null,
  content_hash bytea not null,
  version integer not null default 1,
  check (closes_at > opens_at)
);
comment on table training.exam is 'The exam of a class.';
comment on column training.exam.keys_public_at is 'From when learners see the keys: after closes_at, and after the end of every attempt.';
comment on column training.exam.minutes is 'The time limit of an attempt.';
comment on column training.exam.max_attempts is 'Per learner, retakes included.';
comment on column training.exam.pass_percent is 'The share of the full marks that passes.';
comment on column training.exam.sections is 'How a paper is made: ExamSection in contract/education/exams.ts.';
comment on column training.exam.content_hash is 'Hash of the last input, to recognise a repeated request.';

create table training.attempt (
  id uuid primary key,
  class_id uuid not null references training.exam,
  member_id uuid not null,
  path text collate "C" not null,
  number integer not null,
  questions jsonb not null,
  responses jsonb not null default '[]',
  late_responses jsonb not null default '[]',
  manual_marks jsonb not null default '{}',
  started_at timestamptz not null,
  ends_at timestamptz not null,
  submitted_at timestamptz,
  mark double precision,
  full_marks double precision not null,
  unique (class_id, member_id, number)
);
create index attempt_open on training.attempt (ends_at) where submitted_at is null;
create index attempt_to_mark on training.attempt (path) where submitted_at is not null and (mark is null or late_responses <> '[]');
comment on table training.attempt is 'One learner''s paper and answers. It holds no keys.';
comment on column training.attempt.path is 'Path of the organisation that runs the class.';
comment on column training.attempt.number is 'From 1, for each learner.';
comment on column training.attempt.questions is '[{questionId, version, marks}]. A version changes only by regrading.';
comment on column training.attempt.responses is '[{index, value, editedAt}]: the answers that count.';
comment on column training.attempt.late_responses is 'Answers that arrived after the attempt ended, until the organiser accepts or discards them.';
comment on column training.attempt.manual_marks is 'Marks given by the organiser, by the index of the question.';
comment on column training.attempt.ends_at is 'The time limit, by the server''s clock.';
comment on column training.attempt.mark is 'Null until the attempt is handed in and its essays are marked.';
comment on column training.attempt.full_marks is 'The sum of the marks of its questions.';

do $$
declare name text;
begin
  foreach name in array array['attendance', 'attempt'] loop
    execute format('alter table training.%I enable row level security', name);
    execute format('create policy jobs on training.%I to yigongli_jobs using (true)', name);
    execute format($policy$create policy scope on training.%I to yigongli_app using (
      member_id = any ((select nullif(current_setting('app.self', true), '')::uuid[])::uuid[])
      or (path >= (select nullif(current_setting('app.scope', true), ''))
        and path < (select left(nullif(current_setting('app.scope', true), ''), -1) || '0')))$policy$, name);
  end loop;
end $$;

create table training.feedback (
  class_id uuid primary key,
  count integer not null,
  totals jsonb not null,
  comments text[] not null
);
comment on table training.feedback is 'The evaluations of a class, added up. No single evaluation is stored.';
comment on column training.feedback.count is 'How many learners responded.';
comment on column training.feedback.totals is 'The sum of the ratings, by aspect.';
comment on column training.feedback.comments is 'Sorted by their text, so that their order does not show who wrote them.';

create table training.respondent (
  class_id uuid not null,
  member_id uuid not null,
  primary key (class_id, member_id)
);
comment on table training.respondent is 'A learner has evaluated a class, and cannot do so again. Only that learner can read it.';
alter table training.respondent enable row level security;
create policy own on training.respondent to yigongli_app using (
  member_id = any ((select nullif(current_setting('app.self', true), '')::uuid[])::uuid[]));
create policy jobs on training.respondent to yigongli_jobs using (true);

create table training.need (
  year text not null,
  kind text not null,
  member_id uuid not null,
  county text not null,
  path text collate "C" not null,
  missing_tenths integer not null,
  due_on date not null,
  computed_at timestamptz not null,
  primary key (year, kind, member_id)
);
create index need_path on training.need (year, path, kind);
comment on table training.need is 'A member who lacked required training when the needs were last computed.';
comment on column training.need.year is 'The calendar year of the requirement.';
comment on column training.need.path is 'Path of the member''s branch.';
comment on column training.need.missing_tenths is 'Study hours still required, in tenths.';

create table training.computation (
  organisation_id uuid not null,
  year text not null,
  started_at timestamptz not null,
  finished_at timestamptz,
  last_path text collate "C" not null,
  done integer not null,
  total integer not null,
  primary key (organisation_id, year)
);
comment on table training.computation is 'The latest computation of the needs below an organisation.';
comment on column training.computation.year is 'The calendar year of the requirement.';
comment on column training.computation.last_path is 'The last branch that was computed. The job goes on after it.';
comment on column training.computation.done is 'Branches computed so far.';
comment on column training.computation.total is 'Branches with members.';

create table training.plan_item (
  id uuid primary key,
  organisation_id uuid not null,
  year text not null,
  title text not null,
  need text,
  month integer not null check (month between 1 and 12),
  hours double precision not null,
  places integer not null,
  quotas jsonb not null,
  class_id uuid,
  version integer not null default 1
);
create index plan_item_year on training.plan_item (organisation_id, year);
comment on table training.plan_item is 'A class in an organisation''s yearly training plan.';
comment on column training.plan_item.year is 'The year of the plan.';
comment on column training.plan_item.need is 'The kind of need that it meets, if any.';
comment on column training.plan_item.month is 'The planned month, from 1.';
comment on column training.plan_item.hours is 'The planned study hours.';
comment on column training.plan_item.places is 'The planned number of learners.';
comment on column training.plan_item.quotas is '[{organisationId, places}], which the class takes over.';
