-- Each case is counted at one place, and what is late is a fact that is kept, so that numbers never change without an event.
alter table cases.case add column received_by uuid, add column late boolean not null default false;
-- Until now offices received cases at the centre of the township only.
update cases.case k set
  received_by = coalesce(k.organisation_id,
    (select c.agency_id from agencies.charge c where c.area_code = left(k.area_code, 9) || '000' and c.matter = 'ANY'), k.id),
  late = k.closed_on is null and k.due_on is not null and k.due_on < platform.today();
alter table cases.case alter column received_by set not null;
create index case_received on cases.case (received_by, opened_on desc, id desc);
create index case_due on cases.case (due_on) where closed_on is null and not late;
comment on column cases.case.received_by is 'The office that received it first, or the party organisation it belongs to: there it is counted, once.';
comment on column cases.case.late is 'It is open and was promised for an earlier day; every night those are marked that have become late.';
