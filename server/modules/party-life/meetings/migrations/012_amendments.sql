-- Who was there, the hours, what was said on an item and the votes can be corrected too; after a colon: of whom, or on which item.
alter table meetings.amendment drop constraint amendment_field_check;
alter table meetings.amendment add constraint amendment_field_check
  check (field ~ '^(title|place|minutes|actualStart|actualEnd|(attendance|agenda|votes):[0-9a-f-]{36})$');
comment on column meetings.amendment.field is 'What was corrected; after a colon of which member, or on which item of the agenda.';
