-- An approval keeps the path at which it was requested. The affiliations lack that path if the move was on their first day.
insert into cascades.pending (node_id, old_path, due_at)
select g.node_id, g.path, platform.now() from platform.agreement g join organisations.organisation o on o.id = g.node_id and o.path <> g.path
where g.state = 'ASKED' and g.good_until > platform.now() group by g.node_id, g.path order by length(g.path) desc;

-- Form approvals and privacy requests do not expire, so the rules for a move are applied to every organisation that has ever moved.
insert into cascades.pending (node_id, old_path, due_at)
select id, path, platform.now() from organisations.organisation
where dissolved_on is null and id in (select organisation_id from organisations.change where kind = 'MOVE');
