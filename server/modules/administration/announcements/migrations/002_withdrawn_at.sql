alter table announcements.announcement add column withdrawn_at timestamptz;
comment on column announcements.announcement.withdrawn_at is 'When it was withdrawn. Members see the withdrawal as a task for seven days.';
