comment on column dues.assessment.anew is 'For an assessment: the earlier ones no longer apply. For a relief: this row voids the relief from whose id its own is derived.';
