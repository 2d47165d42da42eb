-- The staffing check reads the unconfirmed records every five minutes.
create index gathering_unconfirmed on meetings.gathering (path) where state = 'DRAFT_MINUTES';
