alter table cases.turn add column stands_in_for uuid;
comment on column cases.turn.stands_in_for is 'The agency whose turn it would be if it had staff; null where the office acts for itself.';
