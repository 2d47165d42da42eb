create schema transfers;

create table transfers.transfer (
  county text not null check (county ~ '^\d{6}$'),
  id uuid not null,
  is_open boolean not null,
  member_id uuid,
  from_path text collate "C",
  to_path text collate "C",
  branch_id uuid,
  stuck_on date,
  look_on date,
  letter_hash bytea,
  primary key (county, id)
);
create unique index transfer_member on transfers.transfer (member_id, county) where is_open;
create index transfer_from on transfers.transfer (from_path) where is_open;
create index transfer_to on transfers.transfer (to_path) where is_open;
create index transfer_look on transfers.transfer (look_on) where is_open;
create index transfer_letter on transfers.transfer (letter_hash) where letter_hash is not null;
comment on table transfers.transfer is '组织关系转接: by what a case of transfer is found. What it says stands in the case, behind its walls.';
comment on column transfers.transfer.county is 'That of its case.';
comment on column transfers.transfer.id is 'That of its case.';
comment on column transfers.transfer.is_open is 'It has not ended; a member has one such at most.';
comment on column transfers.transfer.member_id is 'Who goes, while it is open; empty for somebody from outside and for a whole organisation.';
comment on column transfers.transfer.from_path is 'Path of whoever sends; empty outside the province.';
comment on column transfers.transfer.to_path is 'Path of the receiving committee, once it has been asked; empty outside the province.';
comment on column transfers.transfer.branch_id is 'The branch at which they are awaited.';
comment on column transfers.transfer.stuck_on is 'From this day on it is stuck, unless something happens.';
comment on column transfers.transfer.look_on is 'The day on which the letter has expired, or something else has changed that the machine must look at.';
comment on column transfers.transfer.letter_hash is 'Of a letter from outside that is or was being used, so that it is used once.';
