-- Registrations whose member went along to another branch before that was followed.
update floating.registration r set organisation_id = m.organisation_id, path = m.path from members.member m
  where m.county = r.county and m.id = r.member_id and r.organisation_id <> m.organisation_id and r.state not in ('RETURNED', 'TRANSFERRED', 'CLOSED');
