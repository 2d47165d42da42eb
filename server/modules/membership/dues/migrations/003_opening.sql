create table dues.opening (
  county text not null,
  id uuid not null,
  member_id uuid not null,
  place integer not null,
  paid_until text check (paid_until ~ '^\d{4}-\d{2}$'),
  from_month text not null check (from_month ~ '^\d{4}-\d{2}$' and from_month > paid_until),
  monthly bigint check (monthly > 0),
  sealed bytea not null,
  by_name text not null,
  on_day date not null,
  primary key (county, id),
  check (paid_until is not null or monthly is not null)
);
create index opening_member on dues.opening (member_id, place);
comment on table dues.opening is 'A member''s dues as imported from the paper ledger. The latest row applies; undoing an import deletes its rows.';
comment on column dues.opening.place is 'Order of import for the member.';
comment on column dues.opening.paid_until is '党费交至, YYYY-MM.';
comment on column dues.opening.from_month is 'The first month that the platform asks for, YYYY-MM.';
comment on column dues.opening.monthly is 'In 分. It applies until an assessment replaces it.';
comment on column dues.opening.sealed is 'Category and income base, AES-256-GCM.';
comment on column dues.opening.by_name is 'The importer.';
comment on column dues.opening.on_day is 'The day of the import.';

alter table dues.opening enable row level security;
create policy scope on dues.opening to yigongli_app using (exists (select from members.member m where m.id = member_id));
create policy jobs on dues.opening to yigongli_jobs using (true);
