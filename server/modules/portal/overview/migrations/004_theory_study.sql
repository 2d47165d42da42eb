alter table overview.own add column theory_studies integer not null default 0;
alter table overview.rollup add column theory_studies integer not null default 0;
comment on column overview.own.theory_studies is '理论学习中心组学习 of a committee above branches.';
comment on column overview.rollup.theory_studies is '理论学习中心组学习 of a committee above branches.';
