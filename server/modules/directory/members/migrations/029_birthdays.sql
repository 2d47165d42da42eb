-- The nightly search for double entries looks up each member's birthday. A common name has thousands of rows in a province.
create index member_birthday on members.member (county, born_on);
