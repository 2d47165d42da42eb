-- An amendment can correct the day, void the record, or follow the merge of two member records.
alter table meetings.amendment drop constraint amendment_field_check;
alter table meetings.amendment add constraint amendment_field_check
  check (field ~ '^(title|place|minutes|actualStart|actualEnd|heldOn|voided|(attendance|agenda|votes|attachment|record):[0-9a-f-]{36})$');
