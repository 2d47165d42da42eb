create index concerned_member on cases.concerned (member_id) where member_id is not null;
