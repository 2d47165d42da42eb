-- Content that is waiting during the upgrade must reach the editors, reviewers and approvers who are appointed after it.
update cases.turn t set
  side = case when t.side = 'staff' and k.state in ('FIRST', 'SECOND', 'RIGHTS') then 'reviewer' else t.side end,
  may = case when t.side = 'head' then 'approve:content' when k.state in ('FIRST', 'SECOND', 'RIGHTS') then 'review:content' else 'edit:content' end
from cases.case k
where k.county = t.county and k.id = t.case_id and t.done_on is null
  and k.procedure in ('article', 'disclosure', 'film', 'study-pack', 'exhibition-hall');
