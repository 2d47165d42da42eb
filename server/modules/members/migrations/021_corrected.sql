-- A correction that makes the branch neither more nor fewer stands in the ledger too.
alter table members.change drop constraint change_kind_check;
alter table members.change add constraint change_kind_check check (kind in ('REGISTERED', 'ADMITTED', 'MADE_FULL', 'MOVED_IN', 'MOVED_OUT', 'SUSPENDED', 'RESTORED',
  'DIED', 'RESIGNED', 'REMOVED', 'OTHER_END', 'DISQUALIFIED', 'CORRECTED_IN', 'CORRECTED_OUT', 'CORRECTED', 'LOST_CONTACT', 'FOUND', 'ABROAD', 'BACK'));
comment on column members.change.paper is 'Title or number of the paper that decided it; of a correction its reason; empty for what was only entered.';
