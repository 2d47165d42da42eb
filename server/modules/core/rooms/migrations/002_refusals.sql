comment on column rooms.seat.part is 'As the record that the room is of said when they last did or read something in it.';
comment on column rooms.seat.consents is 'To the recording that runs; empty until they answer. When it stops a yes is forgotten, and anything else stands as a no until the next.';
