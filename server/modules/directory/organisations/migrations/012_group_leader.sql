alter table organisations.organisation add column leader_id uuid;
comment on column organisations.organisation.leader_id is '党小组组长: the member of the branch who leads this group; holds while they are in it. Empty for everything else.';
