-- Overdue reports are counted when read. The nightly check would report their stored counter as drift.
update overview.own set numbers = numbers - 'reports.late' where period = 'now' and numbers ? 'reports.late';
delete from overview.rollup where period = 'now' and measure = 'reports.late';
