create table platform.syslog_cursor (
  is_only boolean primary key default true check (is_only),
  transaction xid8 not null,
  id uuid not null,
  is_failing boolean not null default false
);
comment on table platform.syslog_cursor is 'How far the audit log has been sent to the syslog server. It has one row once SYSLOG_URL was set.';
comment on column platform.syslog_cursor.is_only is 'Always true; allows only one row.';
comment on column platform.syslog_cursor.transaction is 'With id, the position of the last audit row that was sent.';
comment on column platform.syslog_cursor.is_failing is 'The latest batch could not be sent.';
