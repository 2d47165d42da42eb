-- An installation that began before study packs were reviewed keeps publishing them at once, until its office sets another number.
-- One start applies its migrations in one transaction, so an installation that began with reviews has the same time for both files.
insert into provisions.provision (id, county, rule_id, from_day, params, source, by_name, content_hash)
select gen_random_uuid(), o.county, 'CONTENT-REVIEWS',
  -- Reviews that a later release has opened are finished under the old number.
  case when exists (select from migration.applied where name = 'study/002_review.sql') then platform.today() + 1
    else (began.at at time zone 'Asia/Shanghai')::date end,
  '{"articleReviews":3,"filmReviews":3,"hallReviews":3,"packReviews":0}',
  '沿用升级前的做法：学习资料提交后直接发布', '系统升级', ''
from organisations.organisation o join migration.applied began on began.name = 'study/001_study.sql'
where o.parent_id is null and not exists (select from migration.zone where zone = 'intranet')
  and not exists (select from migration.applied where name = 'study/002_review.sql' and at = began.at);
