-- 党员证明信: the branch writes it for a short absence.
alter table floating.entry drop constraint entry_action_check;
alter table floating.entry add constraint entry_action_check check (action in ('ISSUE', 'CERTIFY', 'REPORT_IN', 'ASSIGN', 'TAKE_PART', 'MOVE', 'RETURN',
  'TRANSFER', 'LOSE', 'FIND', 'CLOSE', 'CONTACT', 'REPORT_BACK'));
