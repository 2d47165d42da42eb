-- Nine posts in ten are plain memberships. Counts of the staff read this index instead of all posts.
create index post_staff on platform.post (account_id) include (node_id, role, from_day, until_day) where role <> 'MEMBER';
