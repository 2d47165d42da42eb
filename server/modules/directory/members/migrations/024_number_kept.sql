alter table members.member add column former_sealed bytea;
comment on column members.member.former_sealed is 'The sealed identity number of a former member who has applied again. It is read in the archive, and finds nobody.';

drop function members.give_up_number;
create function members.give_up_number(hashes bytea[], called text, other_sealed bytea, other_hash bytea)
returns table (id uuid, county text, organisation_id uuid, path text, ended_on date)
language sql security definer set search_path = pg_catalog as $$
  update members.member m set former_sealed = m.identity_sealed, identity_sealed = other_sealed, identity_hash = other_hash,
    content_hash = '', version = m.version + 1
  from members.member f left join lateral (
    select c.kind, c.on_day from members.change c where c.county = f.county and c.member_id = f.id order by c.place desc limit 1) last on true
  where m.county = f.county and m.id = f.id and f.identity_hash = any (hashes) and f.name = called and (f.stage = 'FORMER' or f.membership = 'TERMINATED')
    and coalesce(last.kind in ('DISQUALIFIED', 'RESIGNED', 'REMOVED'), f.joined_on is null)
  returning m.id, m.county, m.organisation_id, m.path, last.on_day
$$;
comment on function members.give_up_number is 'Whoever was disqualified, has resigned or was removed applies again, anywhere. The old record loses nothing, but is found by the number no more.';
