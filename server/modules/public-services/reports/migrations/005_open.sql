-- What is in hand in a village, or at a unit, is counted without reading the years before.
create index report_open on reports.report (area_code, unit_id) where is_open;
