alter table reports.token add column was_complaint boolean not null default false;
comment on column reports.token.was_complaint is 'It followed a complaint that was passed to the centre: nobody opens who holds it, and it is not passed there again.';
