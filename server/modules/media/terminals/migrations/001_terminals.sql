create schema terminals;

create table terminals.pairing (
  terminal_id uuid primary key,
  code text not null unique check (code ~ '^\d{8}$'),
  expires_at timestamptz not null
);
create index pairing_expiry on terminals.pairing (expires_at);
comment on table terminals.pairing is 'The code that an unpaired terminal shows. An expired one is deleted when any terminal asks for a new code.';

create table terminals.terminal (
  id uuid primary key,
  organisation_id uuid not null,
  path text collate "C" not null,
  name text not null check (name <> ''),
  paired_at timestamptz not null,
  unpaired_at timestamptz,
  seen_at timestamptz not null,
  lineup_version text,
  is_current boolean not null default false,
  used_bytes double precision not null default 0 check (used_bytes >= 0),
  free_bytes double precision check (free_bytes >= 0),
  fault text,
  fault_since timestamptz,
  repaired_at timestamptz,
  repair_note text,
  check ((fault is null) = (fault_since is null))
);
-- No index has a column that a report changes, so reports are heap-only updates.
create index terminal_path on terminals.terminal (path, id);
comment on table terminals.terminal is '远程教育终端: a television paired with an organisation, and its last report.';
comment on column terminals.terminal.id is 'Derived from the SHA-256 of the terminal''s secret, which is not stored.';
comment on column terminals.terminal.unpaired_at is 'The row stays for the statistics; its secret no longer works.';
comment on column terminals.terminal.seen_at is 'The last report, or the pairing.';
comment on column terminals.terminal.lineup_version is 'The version of the schedule and film list that it holds.';
comment on column terminals.terminal.is_current is 'It has the current schedule and all its films. A change of the schedule clears it.';
comment on column terminals.terminal.used_bytes is 'Size of its stored films.';
comment on column terminals.terminal.free_bytes is 'What its browser still allows; null if unknown.';
comment on column terminals.terminal.fault is 'The fault that it reports, if it occurred after the last repair.';

alter table terminals.terminal enable row level security;
create policy scope on terminals.terminal to yigongli_app using (
  id = nullif(current_setting('app.record', true), '')::uuid or starts_with(path, nullif(current_setting('app.scope', true), '')));
create policy jobs on terminals.terminal to yigongli_jobs using (true);

create table terminals.film (
  id uuid primary key,
  title text not null,
  duration_seconds double precision not null check (duration_seconds >= 0)
);
comment on table terminals.film is 'A film that was scheduled or downloaded. It keeps the title for schedules and statistics after a withdrawal.';
comment on column terminals.film.id is 'The id of the film''s case.';

create table terminals.slot (
  id uuid primary key,
  organisation_id uuid not null,
  path text collate "C" not null,
  weekday integer not null check (weekday between 1 and 7),
  time text not null check (time ~ '^([01]\d|2[0-3]):[0-5]\d$'),
  film_id uuid not null references terminals.film
);
create index slot_path on terminals.slot (path);
comment on table terminals.slot is '每周排播: a film that the terminals at and below an organisation play every week.';
comment on column terminals.slot.weekday is '1 is Monday.';
comment on column terminals.slot.time is 'HH:MM in Asia/Shanghai.';

create table terminals.play (
  terminal_id uuid not null references terminals.terminal,
  id uuid not null,
  film_id uuid not null references terminals.film,
  started_at timestamptz not null,
  seconds integer not null check (seconds >= 0),
  primary key (terminal_id, id)
);
create index play_start on terminals.play (started_at);
comment on table terminals.play is 'The playout log: a terminal played a film. It never says who watched.';
comment on column terminals.play.seconds is 'Time played, without pauses and skipped parts.';

comment on column terminals.pairing.code is 'Eight digits that the TV shows and an office enters.';
comment on column terminals.terminal.fault_since is 'When the current fault began.';
comment on column terminals.film.duration_seconds is 'Playing time.';
