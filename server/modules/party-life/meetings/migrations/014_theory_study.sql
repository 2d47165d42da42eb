-- 理论学习中心组学习: what the committee of a township and above studies together.
alter table meetings.segment drop constraint segment_kind_check;
alter table meetings.segment add constraint segment_kind_check check (kind in ('GENERAL_MEETING', 'COMMITTEE_MEETING', 'GROUP_MEETING', 'PARTY_LECTURE',
  'THEME_DAY', 'ORG_LIFE_MEETING', 'DEMOCRATIC_REVIEW', 'THEORY_STUDY'));
