create schema exhibition;

create table exhibition.hall (
  id uuid primary key,
  organisation_id uuid not null,
  draft jsonb not null,
  published jsonb,
  review jsonb,
  content_hash bytea not null,
  created_at timestamptz not null,
  version integer not null default 1
);
create index hall_organisation on exhibition.hall (organisation_id);
comment on table exhibition.hall is 'An online hall, which is also what a kiosk shows. Its visits are not recorded.';
comment on column exhibition.hall.draft is 'The latest content: {title, summary, venueId, exhibits}.';
comment on column exhibition.hall.published is 'The content that last passed its reviews; null while the hall is closed.';
comment on column exhibition.hall.review is 'The latest exhibition-hall case: {caseId, state, returnReason}.';
comment on column exhibition.hall.content_hash is 'Hash of the last input, to recognise a repeated request.';

create table exhibition.kiosk_step (
  hall_id uuid not null references exhibition.hall,
  code text not null,
  exhibit_id uuid,
  step integer not null,
  stepped_at timestamptz not null,
  primary key (hall_id, code)
);
comment on table exhibition.kiosk_step is 'The exhibit that a guide last chose for a kiosk.';
comment on column exhibition.kiosk_step.code is 'Six digits that the kiosk chose and shows to the guide.';
comment on column exhibition.kiosk_step.step is 'Rises with each choice, so that choosing the same exhibit again returns to it.';

create table exhibition.booking (
  case_id uuid primary key,
  venue_id uuid not null,
  day date not null,
  half text not null,
  heads integer not null,
  holds_places boolean not null
);
create index booking_day on exhibition.booking (venue_id, day);
comment on table exhibition.booking is 'The time and size of a visit that is not cancelled, copied from its encrypted case for the public calendar.';
comment on column exhibition.booking.day is 'The booked or proposed day.';
comment on column exhibition.booking.half is 'MORNING or AFTERNOON.';
comment on column exhibition.booking.heads is 'The size of the group.';
comment on column exhibition.booking.holds_places is 'False while the request awaits the venue''s reply.';

select platform.add_job('exhibition.indexBookings', '{}'::json, 'exhibition.indexBookings', 0)
where exists (select from cases.case where procedure in ('visit', 'branch-visit') and closed_on is null);
