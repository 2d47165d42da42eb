-- Lets the nightly job find the contacts to erase without reading every past incident.
create index description_contact on incidents.description (incident_id) where contact_sealed is not null;
