alter table forms.reply add column decision_sealed bytea;
comment on column forms.reply.decision_sealed is 'Who returned, rejected or finally approved it, with the date and opinion, as encrypted JSON.';

create table forms.reminder (
  form_id uuid not null references forms.form on delete cascade,
  unit_id uuid not null,
  reminded_on date not null,
  primary key (form_id, unit_id)
);
comment on table forms.reminder is 'The latest reminder to a unit that owed a reply to a collection.';
comment on column forms.reminder.unit_id is 'The organisation or agency.';
comment on column forms.reminder.reminded_on is 'Limits the unit to one reminder a day.';
