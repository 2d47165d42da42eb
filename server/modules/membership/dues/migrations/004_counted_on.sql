alter table dues.entry add column counted_on date;
comment on column dues.entry.counted_on is
  'The day on which it counts in totals, if that is not on_day: for a reversal that of its entry, and for an entry in a locked year the day of recording.';
