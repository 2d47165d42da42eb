-- Old notifications are deleted, except action requests. Their keys stay, so that none is sent a second time.
create index notification_expiry on platform.notification (at) where kind !~ '[.]to[A-Z]';

create table platform.expired_notification (
  account_id uuid not null,
  once text collate "C" not null,
  primary key (account_id, once)
);
comment on table platform.expired_notification is 'The keys of notifications that were deleted for their age. A notification with such a key is not sent again.';
comment on column platform.expired_notification.account_id is 'The recipient.';
comment on column platform.expired_notification.once is 'The deduplication key, as in platform.notification.';
