comment on column members.change.paper is 'Title or number of the paper that decided it; of a correction its reason; empty for what was only entered.';
