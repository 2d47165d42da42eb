-- An election is a case, and keeps nothing beside it.
create schema elections;
