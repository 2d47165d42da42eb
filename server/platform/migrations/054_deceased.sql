alter table platform.account add column is_deceased boolean not null default false;
comment on column platform.account.is_deceased is 'The holder is on record as dead. The account gets no messages and no work. It can still sign in, in case the record is wrong.';
