-- Ways in which an auditor looks for acts. What members do in their own matters, as signing in to a gathering by thousands a second, pays for neither.
create index audit_actor on platform.audit (actor_name, transaction, id) where post_role is distinct from 'MEMBER';
create index audit_operation on platform.audit (operation, transaction, id) where post_role is distinct from 'MEMBER';
