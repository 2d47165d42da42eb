-- The sign-in page tells stories, each with who comes next.
alter table identity.demo_person add column tale text not null default '';
comment on column identity.demo_person.tale is 'Title of the story this person is in.';
