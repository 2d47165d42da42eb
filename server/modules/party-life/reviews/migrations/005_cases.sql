-- Promises are cases now, as rectifications are (procedures/membership/). What stands here moves there with every note and day. When something was
-- written down was not kept: a promise stands at the first day of its year, a rectification at the first day that is known of it.
create function reviews.step(step text, side text, on_day date, by_name text, answers jsonb) returns jsonb language sql as $$
  select jsonb_build_object('id', gen_random_uuid(), 'step', step, 'side', side, 'on', on_day, 'byName', by_name, 'accountId', null, 'nodeId', null,
    'answers', jsonb_strip_nulls(answers))
$$;
create function reviews.become(procedure text, id uuid, organisation_id uuid, rows jsonb) returns void language sql as $$
  select platform.add_job('cases.openPast', json_build_object('id', id, 'organisationId', organisation_id, 'procedure', procedure, 'rows', rows),
    'cases.openPast:' || id, 1)
$$;
create function reviews.notes(of_county text, of_id uuid, side text) returns jsonb language sql as $$
  select coalesce(jsonb_agg(reviews.step('follow', side, (f.at at time zone 'Asia/Shanghai')::date, f.by_name, jsonb_build_object('note', f.text))
    || jsonb_build_object('id', f.id, 'at', f.at) order by f.at, f.id), '[]')
  from reviews.follow_up f where f.county = of_county and of_id in (f.promise_id, f.rectification_id)
$$;

select reviews.become('promise', id, organisation_id,
  jsonb_build_array(reviews.step('open', 'member', (year || '-01-01')::date, name,
    jsonb_build_object('member', jsonb_build_object('memberId', member_id, 'name', name), 'text', text, 'dueOn', due_on)))
  || reviews.notes(county, id, 'member')
  || case when closed_on is null then '[]' else jsonb_build_array(reviews.step('close', 'member', closed_on, '', jsonb_build_object('closing', closing))) end)
from reviews.promise;

select reviews.become('rectification', id, organisation_id,
  jsonb_build_array(reviews.step('open', 'branch',
    least(due_on, done_on, (select min((f.at at time zone 'Asia/Shanghai')::date) from reviews.follow_up f where f.county = r.county and f.rectification_id = r.id)), '',
    jsonb_build_object('year', year, 'problem', problem, 'measure', measure, 'owner', jsonb_build_object('memberId', member_id, 'name', name), 'dueOn', due_on)))
  || reviews.notes(county, id, 'branch')
  || case when done_on is null then '[]' else jsonb_build_array(
    reviews.step('finish', 'owner', done_on, done_name, jsonb_build_object('done', done_note)) || jsonb_build_object('accountId', done_account_id)) end
  || case when verified_on is null then '[]' else jsonb_build_array(
    reviews.step('verify', 'verifier', verified_on, verified_name, jsonb_build_object('verdict', verified_note))) end)
from reviews.rectification r;

drop function reviews.become;
drop function reviews.notes;
drop function reviews.step;
drop table reviews.follow_up;
drop table reviews.rectification;
drop table reviews.promise;
