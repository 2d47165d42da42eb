alter table identity.demo_history add column is_done boolean not null default true;
comment on table identity.demo_history is 'The steps of the demo that are written in the background; empty outside the demo.';
comment on column identity.demo_history.module is 'The name of a module for its history, or an area code for a part of the province.';
comment on column identity.demo_history.is_done is 'False while the step is still to be written.';
