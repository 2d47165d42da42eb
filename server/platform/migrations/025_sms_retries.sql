alter table platform.outgoing add column tries integer not null default 1, add column next_try_at timestamptz not null default platform.now();
comment on column platform.outgoing.tries is 'Tries that were started, the one by the process that wrote it included.';
comment on column platform.outgoing.next_try_at is 'The worker leaves the message alone until then.';

alter table platform.one_time_code add column seed bytea;
comment on column platform.one_time_code.seed is 'Random bytes from which the code is derived under a key, so that a valid code can be sent again.';

-- Answers whether an account has ever been used.
create index session_history on platform.session (account_id, created_at);
