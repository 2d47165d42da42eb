-- Figures for a past month must count members who have since left the county, whose stubs the policy `living` hides.
-- The join makes the view read-only.
create view members.demographics as
  select m.county, m.id, m.stage, m.gender, m.born_on, m.ethnicity, m.education, m.joined_on, m.full_member_on
  from members.member m cross join (select) one where pg_has_role(session_user, 'yigongli_jobs', 'member');
comment on view members.demographics is 'The columns that statistics group by, for members and stubs alike. Only background jobs see rows.';
