-- A department's cases by month are counted from the index alone. A county's rows are spread over the whole table.
create index case_county_months on cases.case (county, closed_on, procedure) include (opened_on, id);
drop index cases.case_recent_county;
