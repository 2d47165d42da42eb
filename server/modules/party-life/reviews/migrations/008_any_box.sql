-- A box serves the 民主测评 of an appraisal too, which is no review.
alter table reviews.box drop constraint box_county_organisation_id_year_fkey;
comment on column reviews.box.year is 'The year that is reviewed; with “-appraisal” behind it, the year whose secretaries are appraised.';
