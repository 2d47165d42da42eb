alter table meetings.attendance add column marked_by uuid;
comment on column meetings.attendance.marked_by is 'Account that called the roll last, where confirmed_by is RECORDER: whoever did not see that word does not overrule it.';
