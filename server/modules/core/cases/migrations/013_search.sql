-- A rare name is looked up among the names, a frequent one among the newest cases. Behind the walls, to learn which it is would take as long as either.
create function cases.is_frequent(first_county text, last_county text, beginning text, most integer) returns boolean
language sql stable security definer set search_path = pg_catalog set enable_seqscan = off set enable_bitmapscan = off as $$
  select exists (select from cases.concerned where county between first_county and last_county and name >= beginning and name < beginning || chr(1114111) offset most)
$$;
comment on function cases.is_frequent is 'Do more than so many names in these counties begin like this? Never says which or whose.';

-- The newest cases of a village, which are few among those of a county's department.
create index case_village on cases.case (area_code, opened_on desc, id desc);
