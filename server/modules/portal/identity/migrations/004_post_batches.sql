create table identity.post_batch (
  id uuid primary key,
  node_id uuid not null,
  title text not null,
  state text not null default 'DRAFT',
  proposer_id uuid not null,
  proposer_name text not null,
  created_at timestamptz not null default platform.now(),
  decider_id uuid,
  decider_name text not null default '',
  decided_at timestamptz,
  reason text not null default '',
  check (decider_id <> proposer_id)
);
comment on table identity.post_batch is '批量授岗: posts that one import proposed, approved or rejected together by a second person.';
comment on column identity.post_batch.id is 'The id of the import.';
comment on column identity.post_batch.node_id is 'The organisation or agency that the file was imported into; it decides who sees and approves the batch.';

create table identity.post_proposal (
  id uuid primary key,
  batch_id uuid not null references identity.post_batch,
  position integer not null,
  node_id uuid not null,
  role text not null,
  name text not null check (length(name) between 1 and 60),
  phone_sealed bytea not null,
  phone_hash bytea not null,
  member_id uuid,
  is_verified boolean not null,
  state text not null default 'PENDING',
  problem jsonb,
  account_id uuid,
  created_account boolean not null default false,
  sms_due boolean not null default false,
  unique (batch_id, position)
);
create index post_proposal_phone on identity.post_proposal (phone_hash);
create index post_proposal_sms on identity.post_proposal (account_id) where sms_due;
comment on table identity.post_proposal is 'One proposed post of a batch, with its result.';
comment on column identity.post_proposal.id is 'Also the id of the post in platform.post once it is granted.';
comment on column identity.post_proposal.position is 'Order within the batch, from 1.';
comment on column identity.post_proposal.is_verified is 'Name and number were those of the member''s record when the post was proposed.';
comment on column identity.post_proposal.problem is 'Why the post was not granted, {zh, en}.';
comment on column identity.post_proposal.account_id is 'The holder, once the post is granted.';
comment on column identity.post_proposal.created_account is 'The approval created the account, so undo may close it.';
comment on column identity.post_proposal.sms_due is 'The holder has not been sent the text message yet.';

-- The path is read from the node, so that a batch follows an organisation that moves.
create function identity.path_of(node uuid) returns text language sql stable as $$
  select coalesce((select path from organisations.organisation where id = node), (select path from agencies.agency where id = node))
$$;

alter table identity.post_batch enable row level security;
create policy scope on identity.post_batch to yigongli_app
  using (starts_with(identity.path_of(node_id), nullif(current_setting('app.scope', true), '')));
create policy jobs on identity.post_batch to yigongli_jobs using (true);

alter table identity.post_proposal enable row level security;
create policy scope on identity.post_proposal to yigongli_app using (batch_id in (select id from identity.post_batch));
create policy jobs on identity.post_proposal to yigongli_jobs using (true);
