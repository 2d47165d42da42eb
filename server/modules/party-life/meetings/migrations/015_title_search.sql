-- An index on the grams alone does not know when its matches were planned, so finding the newest of them meant reading them all.
-- The keys of this index combine each gram with the week, and a search goes through the weeks until its page is full.
create function meetings.week_start(moment timestamptz) returns timestamptz language sql immutable strict parallel safe as $$
  select date_bin(interval '7 days', moment, timestamptz '2001-01-01 00:00+08')
$$;
comment on function meetings.week_start is 'The start of the moment''s week: Monday at 00:00, UTC+8.';

create function meetings.search_keys(moment timestamptz, terms text[]) returns bigint[] language plpgsql immutable strict parallel safe cost 200 as $$
declare
  week bigint := (extract(epoch from meetings.week_start(moment))::bigint / 604800) << 32;
  keys bigint[] := '{}';
  term text;
begin
  foreach term in array terms loop
    keys := keys || (week + hashtext(term));
  end loop;
  return keys;
end
$$;
comment on function meetings.search_keys is 'One key per term, from the moment''s week and a hash of the term. The keys of a week are adjacent, so a write changes few index pages.';

set local maintenance_work_mem = '256MB';
-- The path's first two, three and four levels are terms too, so a search skips the matches in other prefectures, counties and townships.
-- Each look-up of a week reads the whole pending list, so that list is kept at its minimum size.
create index gathering_search on meetings.gathering
  using gin (meetings.search_keys(planned_start, platform.grams(title) || array[left(path, 18), left(path, 27), left(path, 36)]))
  with (gin_pending_list_limit = 64);
reset maintenance_work_mem;
drop index meetings.gathering_title;
