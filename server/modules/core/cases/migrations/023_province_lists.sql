-- The top administrators' task list looks for offices whose staff cannot take their open turns.
create index turn_permission on cases.turn (node_id, may) where done_on is null and node_id is not null;

-- A superior lists the cases of one kind, such as elections, among millions of services.
create index case_procedure on cases.case (procedure);

-- A government's newest cases. Only a query that orders by `opened_on + 0` uses it: for an office with few cases it would be the worst plan.
create index case_latest on cases.case ((opened_on + 0) desc, id desc);
