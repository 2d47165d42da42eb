create schema cadres;

create table cadres.file (
  county text not null,
  id uuid not null,
  node_id uuid not null,
  path text collate "C" not null,
  name text not null,
  spelt text not null,
  sex text not null,
  member_id uuid,
  version integer not null default 1,
  primary key (county, id),
  unique (county, member_id)
);
create index file_office on cadres.file (node_id, spelt);
comment on table cadres.file is 'A person whom a committee manages. Everything else about them is a fact.';
comment on column cadres.file.node_id is 'The committee that keeps the file.';
comment on column cadres.file.spelt is 'Pinyin and initials of the name.';
comment on column cadres.file.sex is 'As the file has it.';
comment on column cadres.file.member_id is 'The same person on the roster, if they are a member.';

create table cadres.unit (
  county text not null,
  id uuid not null,
  node_id uuid not null,
  path text collate "C" not null,
  name text not null,
  kind text not null,
  level text not null,
  establishment integer not null,
  area_code text,
  version integer not null default 1,
  primary key (county, id)
);
comment on table cadres.unit is 'An organ or institution whose people a committee manages.';
comment on column cadres.unit.node_id is 'That committee.';
comment on column cadres.unit.kind is 'Of the party, the government, a township, or an institution.';
comment on column cadres.unit.level is 'That of its head.';
comment on column cadres.unit.establishment is '编制: how many people it may have.';
comment on column cadres.unit.area_code is 'The area it governs, if any.';

create table cadres.position (
  county text not null,
  id uuid not null,
  node_id uuid not null,
  path text collate "C" not null,
  unit_id uuid not null,
  name text not null,
  level text not null,
  places integer not null,
  reports_to uuid,
  leads boolean not null,
  guarded boolean not null,
  abolished_on date,
  version integer not null default 1,
  primary key (county, id),
  foreign key (county, unit_id) references cadres.unit,
  foreign key (county, reports_to) references cadres.position
);
comment on table cadres.position is '职位: an office in a unit, with its places.';
comment on column cadres.position.node_id is 'The committee that fills it.';
comment on column cadres.position.unit_id is 'Where it is.';
comment on column cadres.position.level is '职务层次.';
comment on column cadres.position.places is '职数: how many may hold it at a time.';
comment on column cadres.position.reports_to is 'The position above it.';
comment on column cadres.position.leads is 'One of those who lead the unit.';
comment on column cadres.position.guarded is 'Organisation, personnel, discipline, supervision, audit or finance.';
comment on column cadres.position.abolished_on is 'From this day nobody is appointed to it.';

create table cadres.fact (
  county text not null,
  id uuid not null,
  node_id uuid not null,
  path text collate "C" not null,
  cadre_id uuid not null,
  kind text not null,
  from_day date not null,
  until_day date check (until_day >= from_day),
  answers jsonb not null,
  answers_sealed bytea,
  unit_id uuid,
  position_id uuid,
  kin_id uuid,
  decided boolean not null default false,
  by_name text not null,
  version integer not null default 1,
  primary key (county, id),
  foreign key (county, cadre_id) references cadres.file,
  foreign key (county, unit_id) references cadres.unit,
  foreign key (county, position_id) references cadres.position,
  foreign key (county, kin_id) references cadres.file
);
create index fact_file on cadres.fact (county, cadre_id, kind);
create index fact_office on cadres.fact (node_id, kind);
comment on table cadres.fact is 'What holds of a person from a day on, as it is known now. Earlier wordings are in cadres.wording.';
comment on column cadres.fact.node_id is 'The committee that keeps the file.';
comment on column cadres.fact.cadre_id is 'Whose file.';
comment on column cadres.fact.kind is 'Names the form of its answers.';
comment on column cadres.fact.from_day is 'Its first day.';
comment on column cadres.fact.until_day is 'Its last day, if it has one.';
comment on column cadres.fact.answers is 'To the form of its kind; empty where they are sealed.';
comment on column cadres.fact.answers_sealed is 'Those of talks, letters and supervision.';
comment on column cadres.fact.unit_id is 'Where an office or a registration is.';
comment on column cadres.fact.position_id is 'The position of an office, if it is one of this committee.';
comment on column cadres.fact.kin_id is 'The file of a relative who has one.';
comment on column cadres.fact.decided is 'A procedure wrote it: only a head corrects it.';
comment on column cadres.fact.by_name is 'Who wrote this wording.';

create table cadres.wording (
  county text not null,
  id uuid not null default gen_random_uuid(),
  path text collate "C" not null,
  fact_id uuid not null,
  cadre_id uuid not null,
  was jsonb not null,
  answers_sealed bytea,
  by_name text not null,
  at timestamptz not null default now(),
  primary key (county, id)
);
comment on table cadres.wording is 'A fact as it was before it was corrected, ended or struck out. Only added to.';
comment on column cadres.wording.fact_id is 'The fact, which may be gone.';
comment on column cadres.wording.cadre_id is 'Whose file.';
comment on column cadres.wording.was is 'Its row.';
comment on column cadres.wording.answers_sealed is 'As in cadres.fact.';
comment on column cadres.wording.by_name is 'Who changed it.';
comment on column cadres.wording.at is 'When.';

create table cadres.look (
  county text not null,
  id uuid not null,
  node_id uuid not null,
  path text collate "C" not null,
  cadre_id uuid,
  account_id uuid not null,
  by_name text not null,
  purpose text not null,
  parts text[] not null,
  paper text,
  mark text not null,
  at timestamptz not null default now(),
  primary key (county, id)
);
create index look_office on cadres.look (node_id, at desc, id desc);
comment on table cadres.look is 'Somebody read a file or took a paper away. The head of the office reads this; the audit holds the same, witnessed.';
comment on column cadres.look.node_id is 'The committee that keeps the file.';
comment on column cadres.look.cadre_id is 'Null: a list of many.';
comment on column cadres.look.account_id is 'Who looked.';
comment on column cadres.look.by_name is 'What they were called.';
comment on column cadres.look.purpose is 'Why.';
comment on column cadres.look.parts is 'What was open to them.';
comment on column cadres.look.paper is 'What was exported; null when it was only read.';
comment on column cadres.look.mark is 'The number in its watermark.';
comment on column cadres.look.at is 'When.';

create table cadres.opening (
  county text not null,
  id uuid not null,
  node_id uuid not null,
  path text collate "C" not null,
  cadre_id uuid not null,
  account_id uuid not null,
  by_name text not null,
  kind text not null,
  reason text not null,
  at timestamptz not null default now(),
  until timestamptz not null,
  noted_by text,
  primary key (county, id),
  foreign key (county, cadre_id) references cadres.file
);
create index opening_office on cadres.opening (node_id, at desc, id desc);
comment on table cadres.opening is 'The sealed part of one file is open to one person for a time.';
comment on column cadres.opening.node_id is 'The committee that keeps the file.';
comment on column cadres.opening.cadre_id is 'Whose file.';
comment on column cadres.opening.account_id is 'To whom it is open.';
comment on column cadres.opening.by_name is 'What they were called.';
comment on column cadres.opening.kind is 'Agreed to by a head, or taken alone in an emergency.';
comment on column cadres.opening.reason is 'In their words.';
comment on column cadres.opening.at is 'From when.';
comment on column cadres.opening.until is 'It ends by itself then.';
comment on column cadres.opening.noted_by is 'The head who took note of an emergency.';
