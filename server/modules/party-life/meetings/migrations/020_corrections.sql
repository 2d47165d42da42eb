-- An amendment can correct the day, or void the record.
alter table meetings.amendment drop constraint amendment_field_check;
alter table meetings.amendment add constraint amendment_field_check
  check (field ~ '^(title|place|minutes|actualStart|actualEnd|heldOn|voided|(attendance|agenda|votes|attachment):[0-9a-f-]{36})$');
