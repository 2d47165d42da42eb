alter table members.member add column phone_by uuid;
comment on column members.member.phone_by is 'The account that alone changed the number with which this member first signs in. It does not vouch for that number when a post is given.';

create function members.give_up_number(hashes bytea[], called text, other_sealed bytea, other_hash bytea) returns table (id uuid, county text, ended_on date)
language sql security definer set search_path = pg_catalog as $$
  update members.member m set identity_sealed = other_sealed, identity_hash = other_hash, phone_sealed = null, phone_hash = null, phone_masked = '',
    content_hash = '', version = m.version + 1
  from members.member f left join lateral (
    select c.kind, c.on_day from members.change c where c.county = f.county and c.member_id = f.id order by c.place desc limit 1) last on true
  where m.county = f.county and m.id = f.id and f.identity_hash = any (hashes) and f.name = called and (f.stage = 'FORMER' or f.membership = 'TERMINATED')
    and coalesce(last.kind in ('DISQUALIFIED', 'RESIGNED', 'REMOVED'), f.joined_on is null)
  returning m.id, m.county, last.on_day
$$;
comment on function members.give_up_number is 'Whoever was disqualified, has resigned or was removed applies again, anywhere. The old record keeps their past and gives up their numbers.';
