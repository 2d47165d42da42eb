-- Lets the dashboard counts read an organisation's recent duties without its older ones.
create index duty_recent on duties.duty (county, organisation_id, period_end);
