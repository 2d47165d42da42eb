-- Lets the nightly job find old calls without reading the rooms of other kinds, which are kept.
create index room_ended on rooms.room (kind, ended_at) where ended_at is not null;
