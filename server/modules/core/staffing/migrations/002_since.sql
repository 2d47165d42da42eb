comment on column staffing.vacancy.since is 'The day on which the record first lacked a post.';
