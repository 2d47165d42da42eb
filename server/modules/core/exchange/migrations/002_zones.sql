create table exchange.notice (
  id uuid primary key,
  organisation_id uuid not null,
  title text not null,
  text text not null,
  from_on date not null,
  until_on date not null check (until_on >= from_on),
  content_hash text not null
);
comment on table exchange.notice is '公示: a text that the intranet has released for everybody to read. One that is taken back is deleted in both zones.';
comment on column exchange.notice.organisation_id is 'Whose notice it is.';
comment on column exchange.notice.title is 'What lists show of it.';
comment on column exchange.notice.text is 'Checked to hold no identity number, mobile number or birthday.';
comment on column exchange.notice.from_on is 'The first day for which it was released.';
comment on column exchange.notice.until_on is 'The last day for which it was released.';
comment on column exchange.notice.content_hash is 'Of all the rest: a notice that was corrected is another, and its days count anew.';

create table exchange.notice_shown (
  id uuid primary key,
  content_hash text not null,
  from_on date not null,
  until_on date not null check (until_on >= from_on)
);
comment on table exchange.notice_shown is 'The days on which a notice really stands on the extranet: later than it was released for when its package came late.';
comment on column exchange.notice_shown.content_hash is 'Of the wording that stands.';
comment on column exchange.notice_shown.from_on is 'The first day on which everybody could read it.';
comment on column exchange.notice_shown.until_on is 'The last day on which they can.';

create table exchange.roster_due (
  organisation_id uuid primary key
);
comment on table exchange.roster_due is 'Organisations that are still to be sent to the intranet with their members: all at first, later those below one that has moved.';
