create table identity.demo_history (module text primary key);
comment on table identity.demo_history is 'Modules whose demo history has been written; empty outside the demo.';
comment on column identity.demo_history.module is 'The name of the module.';
