alter table ratings.rating add column by_receipt boolean not null default false;
comment on column ratings.rating.by_receipt is 'Given with the receipt code, which the clerk has seen too. Such ratings are counted apart.';
