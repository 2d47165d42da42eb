create table platform.idempotent_request (
  fingerprint bytea primary key,
  response bytea,
  expires_at timestamptz not null
);
comment on table platform.idempotent_request is 'POST requests with an Idempotency-Key, kept for an hour so that a retry gets the first response.';
comment on column platform.idempotent_request.fingerprint is 'Keyed hash of the key, the caller and the request.';
comment on column platform.idempotent_request.response is 'Encrypted with a key that only the same request can derive. Null until the request has succeeded.';
comment on column platform.idempotent_request.expires_at is 'After this moment the key counts as new.';
