alter table library.asset add column notices jsonb not null default '[]';
comment on column library.asset.notices is 'What the last transcoding left out or could only approximate, as [{zh, en}].';

alter table library.caption add column notices jsonb not null default '[]';
comment on column library.caption.notices is 'The lines of the uploaded file that were not used or are doubtful, as [{zh, en}].';

alter table library.caption add column revision uuid not null default gen_random_uuid();
comment on column library.caption.revision is 'Changes with each upload, so that a terminal knows when to fetch the captions again.';
