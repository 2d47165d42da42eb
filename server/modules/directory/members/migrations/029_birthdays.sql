-- Imports and the search for double entries look members up by name and birthday. A common name has thousands of rows in a province.
create index member_birthday on members.member (plain, born_on);
