-- A host finds whose 党员证明信 it is shown, as it does by the number of a pass. Letters written before have no such code.
alter table floating.entry add column letter_code text;
comment on column floating.entry.letter_code is 'CERTIFY: printed on the letter, Z and then like the number of a pass.';
create unique index entry_letter_code on floating.entry (county, letter_code) where letter_code is not null;
create or replace function floating.of_number(of_county text, of_number text)
returns table (county text, registration_id uuid, member_id uuid, name text, pass_id uuid, pass_state text, valid_until date, state text, copy_status integer)
language sql stable security definer set search_path = pg_catalog as $$
  select r.county, r.id, r.member_id, r.name, p.id, p.state, p.valid_until, r.state, 0
  from floating.pass p join floating.registration r on r.county = p.county and r.id = p.registration_id
  where p.county = of_county and p.number = of_number
  union all
  select r.county, r.id, r.member_id, r.name, null, case when r.state = 'REGISTERED_OUT' and e.letter_of = r.organisation_id then 'ACTIVE' else 'ENDED' end,
    r.expected_back_on, r.state, 0
  from floating.entry e join floating.registration r on r.county = e.county and r.id = e.registration_id
  where e.county = of_county and e.letter_code = of_number
$$;
comment on function floating.of_number is 'Whose pass or letter it is, by the number read out at a counter; asked a few times at most (throttled).';
