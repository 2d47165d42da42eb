alter table floating.entry add column letter_of uuid;
comment on column floating.entry.letter_of is 'CERTIFY: the branch that wrote the letter. It is good while the member belongs there.';
update floating.entry e set letter_of = r.organisation_id from floating.registration r
  where r.county = e.county and r.id = e.registration_id and e.action = 'CERTIFY';
