alter table dues.entry add column counted_on date;
comment on column dues.entry.counted_on is
  'The day on which it counts in totals, if that is not on_day: for a reversal of dues that of the payment, and for an entry in a locked year the day of recording.';

-- A letter books no money, and its arrival can be voided.
create policy withdraw on dues.letter for delete to yigongli_app using (exists (select from members.member m where m.id = member_id));
