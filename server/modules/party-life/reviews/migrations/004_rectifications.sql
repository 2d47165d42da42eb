-- Rectifications are cases now (procedures/membership/rectification.ts). What stands here is moved there by a job.
comment on table reviews.rectification is 'Empty: items of the list are cases; those of before are moved there.';
delete from platform.notification where kind in ('reviews.toVerify', 'reviews.rectification');
select platform.add_job('reviews.moveRectifications', '{}'::json, 'reviews.moveRectifications', 0) where exists (select from reviews.rectification);
