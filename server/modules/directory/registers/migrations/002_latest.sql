comment on column registers.entry.latest is 'The newest version of its entry; the others are its history.';
