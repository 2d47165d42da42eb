-- A ballot led to its voter: one transaction wrote both, and nobody but the voter was missing on it. Ballots are in no table any more.
-- Whoever has voted in ratings that are still open votes again: the secretary opens them anew.
delete from reviews.voter v using reviews.review r
  where r.state = 'RATING' and v.county = r.county and v.organisation_id = r.organisation_id and v.year = r.year;
update reviews.review set state = 'PREPARING', version = version + 1 where state = 'RATING';
drop table reviews.ballot;

alter table reviews.review add column ballots integer not null default 0 check (ballots >= 0);
comment on column reviews.review.ballots is 'How many ballots from phones were counted; 0 until then.';
update reviews.review r set ballots = (
  select count(*) from reviews.voter v where v.county = r.county and v.organisation_id = r.organisation_id and v.year = r.year);

alter table reviews.voter add column blinded bytea;
comment on table reviews.voter is 'Who has taken the one token that puts a ballot into the box. The token itself is not known here.';
comment on column reviews.voter.blinded is 'What the phone asked with, so that it may ask again; it fits every token alike.';

create table reviews.box (
  county text not null,
  organisation_id uuid not null,
  year text not null,
  id uuid not null default gen_random_uuid(),
  key_sealed bytea not null,
  keeper_id uuid,
  lost boolean not null default false,
  primary key (county, organisation_id, year),
  foreign key (county, organisation_id, year) references reviews.review (county, organisation_id, year)
);
create index box_keeper on reviews.box (keeper_id);
comment on table reviews.box is 'That there is a box, as long as ratings are open. What is in it is only in the memory of its keeper.';
comment on column reviews.box.year is 'The year that is reviewed.';
comment on column reviews.box.id is 'Another one when the box was lost: then phones hand their ballots in again.';
comment on column reviews.box.key_sealed is 'Opens this box, and makes the tokens for it; goes when it is counted.';
comment on column reviews.box.keeper_id is 'In whose memory it is; empty until somebody comes to it.';
comment on column reviews.box.lost is 'The box before was lost, and the voters are still to be told.';

create table reviews.keeper (
  id uuid primary key,
  seen_at timestamptz not null,
  doubted_at timestamptz
);
comment on table reviews.keeper is 'The memory of a machine that keeps boxes, and when it was last heard of, in real time.';
comment on column reviews.keeper.doubted_at is 'Since when it should have been heard of.';
