create schema partners;

create table partners.partner (
  id uuid primary key,
  agency_id uuid not null,
  county text not null,
  name text not null,
  kind text not null,
  key_hash bytea unique,
  webhook text not null,
  signing_sealed bytea not null,
  version integer not null default 0
);
create index partner_agency on partners.partner (agency_id);
comment on table partners.partner is 'A system of others that acts for one agency.';
comment on column partners.partner.county is 'Of its agency; its orders and deliveries are kept there.';
comment on column partners.partner.key_hash is 'SHA-256 of its random key; empty while it is revoked.';
comment on column partners.partner.webhook is 'Where its deliveries go; without an address it gets none.';
comment on column partners.partner.signing_sealed is 'The secret that signs its deliveries, sealed.';

create table partners.order (
  county text not null,
  partner_id uuid not null,
  order_number text not null,
  token_id uuid not null,
  case_id uuid not null,
  number text not null,
  primary key (county, partner_id, order_number)
);
create index order_token on partners.order (token_id);
create index order_case on partners.order (case_id);
comment on table partners.order is 'A report that a partner handed in. Nothing of who reported it.';
comment on column partners.order.order_number is 'The partner''s own; the token where it gave none.';
comment on column partners.order.token_id is 'Follows the report, also when it is joined to another or goes to another county.';
comment on column partners.order.case_id is 'The case that it became at first.';
comment on column partners.order.number is 'Of that case: the receipt.';

create table partners.delivery (
  county text not null,
  id uuid not null,
  partner_id uuid not null,
  type text not null,
  subject text not null,
  data jsonb not null,
  made_at timestamptz not null,
  state text not null default 'WAITING',
  next_at timestamptz not null,
  attempts integer not null default 0,
  failure text,
  status integer,
  primary key (county, id)
);
create index delivery_newest on partners.delivery (partner_id, made_at desc, id desc);
create index delivery_owed on partners.delivery (partner_id, state, next_at) where state <> 'DELIVERED';
comment on table partners.delivery is 'One CloudEvent for one partner. It holds no word that anybody typed.';
comment on column partners.delivery.subject is 'The number of the case.';
comment on column partners.delivery.data is 'Ids, codes and where to read the rest.';
comment on column partners.delivery.next_at is 'While it waits, it is not tried before this.';
comment on column partners.delivery.attempts is 'Since it was made or replayed.';
comment on column partners.delivery.failure is 'Why the last attempt failed.';
comment on column partners.delivery.status is 'HTTP status of the last answer.';
