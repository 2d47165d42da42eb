comment on column announcements.announcement.text is 'Plain text; empty in a forward.';
comment on column announcements.announcement.files is 'The id, name and media type of each attachment, in order.';
comment on column announcements.announcement.allows_forwarding is 'Whether recipients may pass it down. Only the original''s value applies.';
comment on column announcements.announcement.audience is 'The chosen organisations, kinds and posts.';
