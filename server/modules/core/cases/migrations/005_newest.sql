-- The newest of what can be read, whatever its kind; and cases that follow an organisation that moves.
create index case_newest on cases.case (shown_on desc, id desc) where shown_below is not null;
create index turn_path on cases.turn (path) where path is not null;
