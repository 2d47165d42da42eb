-- Separation counts whoever changed any part of a record, not only who wrote it last.
alter table meetings.gathering add column hands uuid[] not null default '{}';
comment on column meetings.gathering.hands is 'Accounts that wrote the record or marked others on the roll; none of these people may confirm it.';
comment on column meetings.gathering.recorder_account_id is 'Who wrote the record last.';
