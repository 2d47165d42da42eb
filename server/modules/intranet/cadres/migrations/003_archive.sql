create table cadres.paper (
  county text not null,
  id uuid not null,
  node_id uuid not null,
  path text collate "C" not null,
  cadre_id uuid not null,
  class text not null,
  title text not null,
  formed_on date not null,
  pages integer not null check (pages > 0),
  is_copy boolean not null,
  source text not null,
  fact_id uuid,
  states jsonb not null,
  struck boolean not null default false,
  version integer not null default 1,
  primary key (county, id),
  foreign key (county, cadre_id) references cadres.file
);
create index paper_file on cadres.paper (county, cadre_id);
create index paper_stating on cadres.paper (node_id) where states <> '{}';
comment on table cadres.paper is 'A line of the catalogue of a person''s archive.';
comment on column cadres.paper.node_id is 'The committee that keeps the file.';
comment on column cadres.paper.cadre_id is 'Whose file.';
comment on column cadres.paper.class is 'One of the ten classes, or a sub-class.';
comment on column cadres.paper.title is 'As it stands on the paper.';
comment on column cadres.paper.formed_on is '材料形成时间.';
comment on column cadres.paper.pages is 'Of the paper, scanned or not.';
comment on column cadres.paper.is_copy is 'A copy, not the original.';
comment on column cadres.paper.source is 'The organ it came from.';
comment on column cadres.paper.fact_id is 'The fact that it proves, which may have been struck out since.';
comment on column cadres.paper.states is 'What it says of birth, first work and joining the party: days or months.';
comment on column cadres.paper.struck is 'A head took it out of the catalogue.';

create table cadres.scan (
  county text not null,
  paper_id uuid not null,
  page integer not null,
  path text collate "C" not null,
  file_id uuid not null,
  primary key (county, paper_id, page),
  foreign key (county, paper_id) references cadres.paper
);
comment on table cadres.scan is 'A scanned page. Its file is the house''s, so not even who sent it reads it without a look on record.';
comment on column cadres.scan.paper_id is 'Of which paper.';
comment on column cadres.scan.page is 'From 1.';
comment on column cadres.scan.file_id is 'The picture; one that was replaced stays among the files.';

create table cadres.portrait (
  county text not null,
  cadre_id uuid not null,
  path text collate "C" not null,
  jpeg bytea not null,
  primary key (county, cadre_id),
  foreign key (county, cadre_id) references cadres.file
);
comment on table cadres.portrait is 'The photo that is printed on the form of appointment; nothing is computed from it.';
comment on column cadres.portrait.cadre_id is 'Whose file.';
comment on column cadres.portrait.jpeg is '35 by 49 mm.';

create table cadres.ruling (
  county text not null,
  id uuid not null,
  node_id uuid not null,
  path text collate "C" not null,
  cadre_id uuid not null,
  age text not null,
  day date not null,
  reason text not null,
  considered text not null,
  by_name text not null,
  at timestamptz not null default now(),
  primary key (county, id),
  foreign key (county, cadre_id) references cadres.file
);
create index ruling_office on cadres.ruling (node_id, cadre_id);
comment on table cadres.ruling is '认定: a head has said which day holds where papers differ. Only added to.';
comment on column cadres.ruling.node_id is 'The committee that keeps the file.';
comment on column cadres.ruling.cadre_id is 'Whose file.';
comment on column cadres.ruling.age is 'Which of the three days.';
comment on column cadres.ruling.day is 'The day that holds.';
comment on column cadres.ruling.reason is 'In the head''s words.';
comment on column cadres.ruling.considered is 'What the papers said then; when they say something else, it is a conflict again.';
comment on column cadres.ruling.by_name is 'The head.';
comment on column cadres.ruling.at is 'When.';
