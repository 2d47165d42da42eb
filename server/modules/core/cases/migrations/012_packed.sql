-- Cases of public services come by the million: a while after its end, the time line of each becomes one compressed row.
create table cases.packed (
  county text not null,
  case_id uuid not null,
  entries bytea not null,
  primary key (county, case_id),
  foreign key (county, case_id) references cases.case (county, id)
);
comment on table cases.packed is 'The whole time line of a case that ended a while ago, in place of its entries. Personal data: row-level security.';
comment on column cases.packed.entries is 'Its entries with their answers, compressed, then sealed with the key of the case.';
alter table cases.packed enable row level security;
create policy seen on cases.packed to yigongli_app using (cases.sees(county, case_id));
create policy jobs on cases.packed to yigongli_jobs using (true);

alter table cases.case add column packed boolean not null default false;
comment on column cases.case.packed is 'Its time line stands in cases.packed.';
create index case_to_pack on cases.case (closed_on)
where closed_on is not null and not packed and key_sealed is not null and split_part(procedure, '.', 1) in ('service', 'life', 'disability-subsidy', 'senior-card');
