-- Cases may belong to a party organisation, and wait for whoever may do something there, or for a member.
alter table cases.case add column organisation_id uuid, add column filed text;
comment on column cases.case.organisation_id is 'The party organisation it belongs to; empty where it belongs to a place.';
comment on column cases.case.filed is 'The answer by which cases of its kind are filed, such as the year.';

alter table cases.turn add column may text not null default 'take:case', add column hands uuid[] not null default '{}', add column remind_on date;
update cases.turn set may = 'decide:case' where head;
alter table cases.turn drop column head;
create index turn_remind on cases.turn (remind_on) where done_on is null and remind_on is not null;
comment on column cases.turn.may is 'What somebody must be allowed to do at the office to act.';
comment on column cases.turn.hands is 'Accounts and members who had a hand in it: another person acts.';
comment on column cases.turn.remind_on is 'The next day on which whoever is waited for is reminded.';
comment on column cases.turn.person_id is 'Who is waited for, or asked: a natural person or a member.';

alter table cases.entry add column by_name text;
comment on column cases.entry.by_name is 'Who took it, where members know each other; of an agency only the office is told.';

alter table cases.concerned alter column identity_sealed drop not null, alter column identity_hash drop not null, add column member_id uuid;
comment on column cases.concerned.member_id is 'The member who was named; then nothing else of them is kept here.';
