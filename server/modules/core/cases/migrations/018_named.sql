-- A name is found in indexes alone, in the order of the page: the rows of one county lie all over the disk, and a surname read thousands to show fifty.
alter table cases.concerned add column opened_on date;
comment on column cases.concerned.opened_on is 'That of its case, by which what is found is ordered.';
drop index cases.concerned_name;
update cases.concerned c set opened_on = k.opened_on from cases.case k where k.county = c.county and k.id = c.case_id;
alter table cases.concerned alter column opened_on set not null;
create index concerned_name on cases.concerned (county, name, opened_on, case_id);
create index concerned_newest on cases.concerned (opened_on, case_id) include (county, name);

create function cases.named(first_county text, last_county text, beginning text, offices uuid[], before_day date, before_id uuid, most integer)
returns table (id uuid, day date) language plpgsql stable security definer
set search_path = pg_catalog set enable_seqscan = off set enable_bitmapscan = off set work_mem = '64MB' set plan_cache_mode = force_custom_plan as $$
begin
  if offices is null and first_county <> last_county and cases.is_frequent(first_county, last_county, beginning, 10000) then
    return query select c.case_id, c.opened_on from cases.concerned c
      where (c.opened_on, c.case_id) < (before_day, before_id) and c.county || '' between first_county and last_county and starts_with(c.name || '', beginning)
      order by c.opened_on desc, c.case_id desc limit most;
  else
    return query select n.case_id, n.opened_on from (
        select c.case_id, c.opened_on from cases.concerned c
        where c.county between first_county and last_county and c.name >= beginning and c.name < beginning || chr(1114111) offset 0) n
      where (n.opened_on, n.case_id) < (before_day, before_id)
        and (offices is null or n.case_id in (select t.case_id from cases.turn t where t.node_id = any (offices) and t.first and t.node_id is not null) is true)
      order by n.opened_on desc, n.case_id desc limit most;
  end if;
end $$;
comment on function cases.named is 'Ids of the newest cases in these counties that concern somebody whose name begins like this; with offices, of those they had a hand in. The caller still asks who may see each.';
