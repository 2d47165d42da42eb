create schema reports;

create table reports.report (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  number text not null,
  area_code text collate "C" not null,
  category text not null,
  ownership text not null,
  source text not null,
  words text not null,
  address text not null,
  spot double precision[],
  photo_hash bytea,
  made_at timestamptz not null,
  moved_at timestamptz not null,
  state text not null,
  is_open boolean not null,
  entries integer not null,
  holder_id uuid,
  due_at timestamptz,
  unit text,
  unit_id uuid,
  answer_by timestamptz,
  answered_at timestamptz,
  handovers integer not null default 0,
  forwarded integer not null default 0,
  reopened boolean not null default false,
  solved boolean,
  verdict text,
  others integer not null default 0,
  repeats integer not null default 0,
  shown_area text collate "C",
  shown_spot double precision[],
  summary text not null default '',
  photo_ids uuid[] not null default '{}',
  version integer not null default 0,
  primary key (county, id)
);
create index report_id on reports.report (id);
-- A search for common words reads this index alone, the newest first, with all that a list is narrowed by.
create index report_newest on reports.report (county, made_at desc, id desc, category, area_code, unit_id) include (words, address);
create index report_place on reports.report (area_code, category, made_at desc);
create index report_shown on reports.report (shown_area, made_at desc, id desc) where shown_area is not null;
create index report_unit on reports.report (unit_id, made_at desc, id desc) where unit_id is not null;
create index report_due on reports.report (county, due_at, id) where is_open;
create index report_photo on reports.report (photo_hash) where is_open and photo_hash is not null;
create index report_to_forget on reports.report (moved_at) where not is_open and spot is not null;
create function reports.pairs(county text, words text) returns integer[] language sql immutable strict parallel safe cost 10000 as $$
  select array(select hashtext(county || substr(words, n, 2)) from generate_series(1, length(words) - 1) n)
$$;
comment on function reports.pairs is 'The pairs of neighbouring characters in a text, as numbers that differ by county: a search reads nothing of other counties.';
create index report_words on reports.report using gin (reports.pairs(county, words || ' ' || address)) with (gin_pending_list_limit = 256);
comment on table reports.report is 'What lists, maps and numbers need of a report; the case with the same id holds its time line. Nothing of who reported it.';
comment on column reports.report.number is 'Of its case.';
comment on column reports.report.area_code is 'The village, community or township where the thing is.';
comment on column reports.report.category is 'As in procedures/reports/catalogue.ts.';
comment on column reports.report.ownership is 'Whose ground it is on.';
comment on column reports.report.source is 'How it came.';
comment on column reports.report.words is 'The beginning of what was said, without numbers of people, to be found by.';
comment on column reports.report.spot is 'Degrees east and north of the thing, as they were chosen; emptied when no repeat can be linked to it any more.';
comment on column reports.report.photo_hash is 'SHA-256 of its first file, by which the same photo is known again.';
comment on column reports.report.is_open is 'It has not ended.';
comment on column reports.report.entries is 'How many steps were taken.';
comment on column reports.report.holder_id is 'The office that has to act.';
comment on column reports.report.unit is 'Which unit has it or did it, as routing names them.';
comment on column reports.report.answer_by is 'When the time of the first unit ran out; handing it over does not move this.';
comment on column reports.report.answered_at is 'When a unit first told of its work.';
comment on column reports.report.handovers is 'How often it was returned or taken back.';
comment on column reports.report.forwarded is 'How many counties have passed it on.';
comment on column reports.report.reopened is 'Whoever reported it said at some time that it was not solved.';
comment on column reports.report.solved is 'Their last word; empty without one.';
comment on column reports.report.verdict is 'Were they satisfied? Empty without an answer.';
comment on column reports.report.others is 'How many have joined it.';
comment on column reports.report.repeats is 'How often the same was fixed at this place before.';
comment on column reports.report.shown_area is 'The place that is said in public; empty: it is not shown.';
comment on column reports.report.shown_spot is 'The spot that is said in public.';
comment on column reports.report.summary is 'The words that the centre has published.';
comment on column reports.report.photo_ids is 'The photos that the centre has published.';

create table reports.token (
  county text not null,
  id uuid not null,
  case_id uuid,
  secret_hash bytea not null,
  part text not null check (part in ('REPORTED', 'JOINED', 'INHERITED')),
  is_told boolean not null,
  made_at timestamptz not null,
  primary key (county, id)
);
create index token_id on reports.token (id);
create index token_case on reports.token (case_id, id);
comment on table reports.token is 'What follows a report. No account, device or network stands here.';
comment on column reports.token.case_id is 'Empty once it was withdrawn: sent again, it opens nothing.';
comment on column reports.token.secret_hash is 'SHA-256 of a random secret that only the phone has.';
comment on column reports.token.part is 'INHERITED: they joined, and have the last word since whoever reported it withdrew.';
comment on column reports.token.is_told is 'A telephone was left for messages.';

create table reports.reporter (
  county text not null,
  id uuid not null,
  sealed bytea not null,
  unsealed jsonb not null default '[]',
  primary key (county, id)
);
comment on table reports.reporter is 'The sealed part: name and telephone behind a token, where somebody left them.';
comment on column reports.reporter.sealed is 'Name and telephone as JSON, sealed.';
comment on column reports.reporter.unsealed is 'Each time two people opened it: day, office and purpose, for whoever reported to read.';
alter table reports.reporter enable row level security;
create policy held on reports.reporter to yigongli_app using (id = nullif(current_setting('app.record', true), '')::uuid) with check (true);
create policy jobs on reports.reporter to yigongli_jobs using (true);

create table reports.book (
  county text not null,
  version integer not null,
  book jsonb not null,
  by_name text not null,
  on_day date not null default platform.today(),
  primary key (county, version)
);
comment on table reports.book is 'Each version of a county''s rules for assigning, its times and its negative list.';
comment on column reports.book.book is 'As in procedures/reports/routing.ts.';
comment on column reports.book.by_name is 'Who published it.';
