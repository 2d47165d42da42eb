-- A single character is found by the index too, and letters in either case.
drop function reports.pairs cascade;
create function reports.pieces(county text, words text, shortest integer) returns integer[] language sql immutable strict parallel safe cost 10000 as $$
  select array(select hashtext(county || substr(words, n, size)) from generate_series(shortest, 2) size, generate_series(1, length(words) - size + 1) n)
$$;
comment on function reports.pieces is 'The pairs of neighbouring characters in a text, with shortest = 1 also the single ones, as numbers that differ by county.';
create index report_words on reports.report using gin (reports.pieces(county, lower(words || ' ' || address), 1)) with (gin_pending_list_limit = 256);
