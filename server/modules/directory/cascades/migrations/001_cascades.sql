create schema cascades;

create table cascades.pending (
  id bigint generated always as identity primary key,
  node_id uuid not null,
  old_path text collate "C",
  due_at timestamptz not null
);
comment on table cascades.pending is 'A move or an end of an organisation or agency that a job will apply again, for rows that were written while it happened.';
comment on column cascades.pending.old_path is 'For a move: the path that the organisation had. Null if it has ended.';

-- Passes on the work that earlier changes left behind. A move left only approvals behind, which expire after a week.
insert into cascades.pending (node_id, old_path, due_at)
select a.organisation_id, a.path, platform.now() from organisations.affiliation a
join organisations.organisation o on o.id = a.organisation_id and o.path <> a.path
where o.id in (select organisation_id from organisations.change where kind = 'MOVE' and at > platform.now() - interval '8 days')
group by a.organisation_id, a.path order by length(a.path) desc;

insert into cascades.pending (node_id, due_at)
select id, platform.now() from (
  select id, dissolved_on as day from organisations.organisation where dissolved_on is not null
  union all select id, closed_on from agencies.agency where closed_on is not null) ended
order by day;

-- The new projection continues where the one that moved members stopped.
insert into platform.projection (name, transaction, position)
select 'cascades.followChanges', transaction, position from platform.projection where name = 'members.followBranches';
