create schema dues;

create table dues.book (
  county text not null,
  organisation_id uuid not null,
  day integer check (day between 1 and 28),
  clerks uuid[] not null default '{}',
  bank jsonb,
  primary key (county, organisation_id)
);
comment on table dues.book is 'How an organisation keeps its dues. A branch without a row keeps them on paper.';
comment on column dues.book.day is 'The day of each month on which a branch collects.';
comment on column dues.book.clerks is 'Accounts of the fee clerks of a branch; each counts while it holds an office there.';
comment on column dues.book.bank is '党费专户 of a committee: name, bank, number.';

create table dues.assessment (
  county text not null,
  id uuid not null,
  member_id uuid not null,
  place integer not null,
  from_month text not null check (from_month ~ '^\d{4}-\d{2}$'),
  until_month text check (until_month >= from_month),
  anew boolean not null default false,
  monthly bigint not null check (monthly >= 0),
  sealed bytea,
  by_name text not null,
  on_day date not null,
  primary key (county, id),
  check ((sealed is null) = (until_month is not null))
);
create index assessment_member on dues.assessment (member_id, place);
comment on table dues.assessment is '核定 and 减免: what a member pays a month. Only added to. It stays in the county where it was written, and is read wherever the member belongs.';
comment on column dues.assessment.place is 'Order among those of the member: a later one holds from its first month on.';
comment on column dues.assessment.from_month is 'YYYY-MM.';
comment on column dues.assessment.until_month is 'Last month of a relief, whose id is that of its case; empty for an assessment.';
comment on column dues.assessment.anew is 'Earlier assessments count no more: their months were paid on paper.';
comment on column dues.assessment.monthly is 'In 分; of a relief the most that is asked.';
comment on column dues.assessment.sealed is 'Category, base, arithmetic and reason, AES-256-GCM.';

create table dues.entry (
  county text not null,
  id uuid not null,
  place bigint generated always as identity,
  organisation_id uuid not null,
  path text collate "C" not null,
  organisation_name text not null,
  kind text not null,
  on_day date not null,
  fen bigint not null,
  central bigint not null default 0,
  member_id uuid,
  other_id uuid,
  other_path text collate "C",
  name text not null default '',
  months jsonb not null default '[]',
  way text,
  use text,
  through text not null default '',
  gathering_id uuid,
  about_id uuid,
  reverses uuid,
  note text not null default '',
  account_id uuid not null,
  by_name text not null,
  content_hash bytea not null,
  primary key (county, id),
  unique (county, reverses),
  check (case when reverses is null then fen >= central and central >= 0 else fen <= central and central <= 0 and note <> '' end),
  check ((member_id is not null) = (kind in ('DUES', 'VOLUNTARY')))
);
create index entry_book on dues.entry (organisation_id, on_day);
create index entry_member on dues.entry (member_id) where member_id is not null;
create index entry_other on dues.entry (other_id) where other_id is not null;
create index entry_about on dues.entry (about_id) where about_id is not null;
create index entry_reversal on dues.entry (reverses) where reverses is not null;
create index entry_id on dues.entry (id);
create index entry_path on dues.entry (path);
comment on table dues.entry is 'The ledger: each sum that came in or went out. Only added to; a mistake is reversed by an entry of the same kind with the opposite amounts.';
comment on column dues.entry.place is 'Order of writing.';
comment on column dues.entry.organisation_id is 'In whose book it stands; after a merger in that of the successor.';
comment on column dues.entry.organisation_name is 'Who wrote it, as they were called then.';
comment on column dues.entry.fen is 'The amount in 分.';
comment on column dues.entry.central is 'The part of it that goes to the centre.';
comment on column dues.entry.other_id is 'To whom it was remitted, or from whom it was received.';
comment on column dues.entry.other_path is 'Path of that organisation, which reads the entry too.';
comment on column dues.entry.name is 'Of the member, or of the other organisation.';
comment on column dues.entry.months is 'Of dues: month and 分, which add up to the amount. Less than nothing is set off.';
comment on column dues.entry.way is 'How a member paid.';
comment on column dues.entry.use is 'For what it was used.';
comment on column dues.entry.through is 'The relative or other member who brought the money.';
comment on column dues.entry.gathering_id is 'The gathering at which it was collected.';
comment on column dues.entry.about_id is 'The remittance whose arrival this is.';
comment on column dues.entry.reverses is 'The entry that was a mistake.';
comment on column dues.entry.content_hash is 'Of the request, so that the same one twice is recognised.';

create table dues.order (
  county text not null,
  id uuid not null,
  organisation_id uuid not null,
  path text collate "C" not null,
  organisation_name text not null,
  member_id uuid not null,
  name text not null,
  account_id uuid not null,
  provider text not null,
  fen bigint not null check (fen > 0),
  months jsonb not null,
  content_hash bytea not null,
  primary key (county, id)
);
create index order_id on dues.order (id);
create index order_book on dues.order (organisation_id);
comment on table dues.order is 'What a member set out to pay online. It is paid when an entry has its id.';
comment on column dues.order.organisation_name is 'The home branch, as it was called then.';
comment on column dues.order.provider is 'Code of the payment provider.';
comment on column dues.order.fen is 'The amount in 分.';
comment on column dues.order.months is 'As in dues.entry.';
comment on column dues.order.content_hash is 'Of the request, so that the same one twice is recognised.';

create table dues.publication (
  county text not null,
  organisation_id uuid not null,
  year integer not null,
  place integer not null,
  figures jsonb not null,
  by_name text not null,
  on_day date not null,
  primary key (county, organisation_id, year, place)
);
create index publication_book on dues.publication (organisation_id);
comment on table dues.publication is 'Income and use of a year as the members were told; the latest is shown.';
comment on column dues.publication.year is 'The calendar year that it tells of.';
comment on column dues.publication.place is 'The first, second … time that year was published.';
comment on column dues.publication.figures is 'Sums in 分 by kind and use, and the balances.';

-- The web side reads and adds. There is no policy by which it could change or delete a row.
alter table dues.assessment enable row level security;
create policy read on dues.assessment for select to yigongli_app using (exists (select from members.member m where m.id = member_id));
create policy add on dues.assessment for insert to yigongli_app with check (exists (select from members.member m where m.id = member_id));
create policy jobs on dues.assessment to yigongli_jobs using (true);

alter table dues.entry enable row level security;
create policy read on dues.entry for select to yigongli_app using (
  starts_with(path, nullif(current_setting('app.scope', true), ''))
  or starts_with(other_path, nullif(current_setting('app.scope', true), ''))
  or exists (select from members.member m where m.id = member_id)
);
create policy add on dues.entry for insert to yigongli_app with check (
  starts_with(path, nullif(current_setting('app.scope', true), ''))
  or (way = 'ONLINE' and id = nullif(current_setting('app.record', true), '')::uuid)
);
create policy jobs on dues.entry to yigongli_jobs using (true);

alter table dues.order enable row level security;
create policy read on dues.order for select to yigongli_app using (
  id = nullif(current_setting('app.record', true), '')::uuid or exists (select from members.member m where m.id = member_id)
);
create policy add on dues.order for insert to yigongli_app with check (member_id = any (nullif(current_setting('app.self', true), '')::uuid[]));
create policy jobs on dues.order to yigongli_jobs using (true);
