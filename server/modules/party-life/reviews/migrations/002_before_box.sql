-- Stops the upgrade while 002_box.sql would discard uncounted ballots. The name sorts before that file; after it, this does nothing.
do $$
declare
  open_reviews text;
begin
  if to_regclass('reviews.ballot') is null then return; end if;
  lock table reviews.ballot;
  select string_agg(format('  %s (%s) %s: %s 票 / ballots', o.name, b.organisation_id, b.year, b.ballots), E'\n' order by o.path, b.year)
    into open_reviews
    from (select organisation_id, year, count(*) as ballots from reviews.ballot group by 1, 2) b
    left join organisations.organisation o on o.id = b.organisation_id;
  if open_reviews is not null then
    raise exception E'以下民主评议尚未计票，升级会丢失已投的票。请启动原版本，由支部书记截止并计票后再升级。\n'
      'These reviews have uncounted ballots, which the upgrade would lose. Start the previous version, have each secretary close and count '
      'the ballot, then upgrade (docs/upgrade.md).\n%', open_reviews;
  end if;
end $$;
